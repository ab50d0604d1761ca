// Selects the rule that a link from the noise report names.
const editor = document.getElementById("rules");
const name = editor.dataset.rule;
const found = name && [...editor.value.matchAll(/alert["']?:\s*["']?([^"',}#\n]+)/g)].find((match) => match[1].trim() === name);
if (found) {
  const lines = (text) => text.split("\n").length;
  editor.focus();
  editor.setSelectionRange(found.index, found.index + found[0].length);
  editor.scrollTop = (editor.scrollHeight * (lines(editor.value.slice(0, found.index)) - 2)) / lines(editor.value);
}

document.getElementById("open")?.form.addEventListener("submit", (event) => {
  if (editor.value !== editor.defaultValue && !confirm("Opening a file drops your change. Continue?")) event.preventDefault();
});
