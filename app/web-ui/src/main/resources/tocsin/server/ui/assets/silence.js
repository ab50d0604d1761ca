// The silence form: keeps the duration and the end consistent, and previews the matching alerts.
import { completeMatchers } from "./completion.js";
import { all, debounce, focusFirstEmpty, on, one, root } from "./dom.js";
import { Region } from "./live.js";
import { parseDuration, timePicker } from "./time.js";

const form = one("#silence");
const { filter, starts, ends, duration, createdBy, comment } = form.elements;
const preview = new Region(one("#preview"), () => new URL("silences/preview", root));

timePicker(starts, applyDuration);
const end = timePicker(ends, () => setDuration(""));

/** Previews the end. It stays empty for a duration that only the server reads, such as 1.5h. */
function applyDuration() {
  const text = duration.value.trim();
  for (const preset of all("#presets button")) preset.ariaPressed = preset.textContent === text;
  if (text) end.set(Math.max(Date.now(), Date.parse(starts.value) || 0) + parseDuration(text));
}

function setDuration(text) {
  duration.value = text;
  applyDuration();
}

completeMatchers(filter);
duration.addEventListener("input", applyDuration);
on("click", "#presets button", (preset) => setDuration(preset.textContent));
on("input", "[name=filter], [name=also]", debounce(250, () => preview.refresh({ method: "POST", body: new URLSearchParams(new FormData(form)) })));

// Let the server add the duration, so that neither the browser's clock nor the time spent on the form matters.
form.addEventListener("formdata", ({ formData }) => {
  if (duration.value.trim()) formData.delete("ends");
});
setDuration(ends.value ? "" : duration.value);
focusFirstEmpty([filter, createdBy, comment]);
