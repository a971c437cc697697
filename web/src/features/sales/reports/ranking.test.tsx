import { render, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { Ranking } from "./ranking";

it("does not rank a drink that was not sold", () => {
  const items = Object.entries({ Gimlet: 1, Sour: 0, Negroni: 2 }).map(([name, size]) => ({
    key: name,
    name,
    size,
    text: "",
  }));
  render(<Ranking items={items} />);
  expect(screen.getAllByRole("listitem").map(({ textContent }) => textContent)).toEqual(["Negroni", "Gimlet"]);
});
