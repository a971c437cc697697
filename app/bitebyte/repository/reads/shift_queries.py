"""Queries on daily reports and their receipts, for exports that date each posting separately."""

from bitebyte.repository.reads.reader import Reader


class ShiftQueries(Reader):
    async def report_days(self, bar_id: str, first_day: str, last_day: str) -> tuple[str, str]:
        """Widens a range of days to the previous and next reports, whose shifts may overlap it."""
        query = """
            SELECT coalesce(max(business_day) FILTER (WHERE business_day < $2), $2),
                   coalesce(min(business_day) FILTER (WHERE business_day > $3), $3)
            FROM till_reports WHERE bar_id = $1
        """
        ((first, last),) = await self._fetch(query, bar_id, first_day, last_day)
        return first, last

    async def receipt_days(self, bar_id: str, report_number: int) -> set[str]:
        """Returns the business days on which the report has receipts."""
        query = (
            "SELECT DISTINCT business_day FROM receipts WHERE bar_id = $1 AND report_number = $2"
        )
        return {day for (day,) in await self._fetch(query, bar_id, report_number)}
