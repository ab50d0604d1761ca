// A form's time zone defaults to the one in which pages show times. The server cannot know that zone and uses UTC,
// so a result that depends on the zone is loaded again with the one that the field shows.
import { one } from "./dom.js";
import { onZoneChange, zoneName } from "./time.js";

const field = one("input[name=timeZone], input[name=zone]");
const url = new URL(location.href);
const isLocalTime = (text) => /\d[:-]\d/.test(text) && !/Z$/.test(text);
const resultUsesZone = "zoned" in field.form.dataset || ["since", "until", "at"].some((name) => isLocalTime(url.searchParams.get(name) ?? ""));
let shown = zoneName();

function fill() {
  const used = field.value || "UTC";
  field.value = shown;
  if (!resultUsesZone || used === shown) return;
  url.searchParams.set(field.name, shown);
  location.replace(url);
}

if (!field.value) fill();
onZoneChange(() => {
  const followed = field.value === shown;
  shown = zoneName();
  if (followed) fill();
});
