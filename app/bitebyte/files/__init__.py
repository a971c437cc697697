"""Pure readers and writers of menu, stock and accounting files.

An import contract keeps this package out of the state machine, so its rules may change between
releases. Start with `menus.format_detection` for menus, or `stock.stock_table` for stock files.
"""
