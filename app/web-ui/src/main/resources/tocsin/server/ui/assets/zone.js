// Typed times default to the browser's zone, in which pages also show times.
for (const field of document.querySelectorAll("input[name=timeZone]")) {
  field.value ||= Intl.DateTimeFormat().resolvedOptions().timeZone;
}
