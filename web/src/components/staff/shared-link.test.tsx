import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { isLoopback, parseAddress } from "~/lib/link-origin";
import { PrintedLink, SharedLink } from "./shared-link";

const WARNING = "Phones can’t open this link.";

afterEach(() => {
  cleanup();
  document.head.replaceChildren();
});

function showLinks() {
  render(
    <>
      <SharedLink>{(origin) => <p data-testid="shown">{origin}</p>}</SharedLink>
      <PrintedLink>{(...origins) => <p data-testid="printed">{origins.join(" ").trim()}</p>}</PrintedLink>
    </>,
  );
  return () => ["shown", "printed"].map((id) => screen.getByTestId(id).textContent);
}

function enter(value: string) {
  fireEvent.input(screen.getByLabelText("This computer’s network address"), { target: { value } });
  fireEvent.click(screen.getByText("Use this address"));
}

it("warns on screen and on paper about localhost, until the user enters the network address", () => {
  const origins = showLinks();
  expect(screen.getAllByText(WARNING)).toHaveLength(2);
  enter("127.0.0.1");
  expect(screen.queryByText(/Enter an address that phones can reach/)).not.toBeNull();
  enter(" 192.168.1.20 ");
  expect(origins()).toEqual(Array(2).fill(`http://192.168.1.20:${location.port}`));
  expect(screen.queryByText(WARNING)).toBeNull();
});

it("switches from the .local name to the IP address with one tap", () => {
  document.head.innerHTML = `<meta name="bitebyte-link-origin" content="http://bar.local" />
    <meta name="bitebyte-link-address" content="http://10.0.0.1" />`;
  const origins = showLinks();
  expect(origins()).toEqual(["http://bar.local", "http://bar.local http://10.0.0.1"]);
  fireEvent.click(screen.getByText("Link doesn’t open? Use the IP address"));
  expect(origins()[0]).toBe("http://10.0.0.1");
  expect(screen.queryByText(WARNING)).toBeNull();
});

it.each(["localhost", "bar.localhost", "127.0.0.2", "[::1]", "0.0.0.0"])("treats %s as loopback", (host) => {
  expect(isLoopback(`http://${host}:8080`)).toBe(true);
});

it.each([
  ["10.0.0.1:80", "http://10.0.0.1"],
  ["https://Bar.example.org/work", "https://bar.example.org"],
  ["192.168.1", null],
  ["my laptop", null],
  ["ftp://10.0.0.1", null],
  ["", null],
])("reads the address %j as %j", (text, origin) => {
  expect(parseAddress(text)).toBe(origin);
});
