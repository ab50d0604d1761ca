// Searches SECTIONS, which search-index.js defines. Words match as parts of the text, so that half of a flag or of an alert's name is enough.
const MAX_RESULTS = 40;
const EXCERPT = 240;
// People type questions, whose small words would hide the sections that lack them.
const FILLERS = new Set("a an and are can do does how i in is it my of the to was what when where why with".split(" "));
// The pages that tell an operator what to do come first.
const WEIGHTS = [[/^(guides|tutorials|concepts)\//, 1], [/^(reference\/|differences|project\/(deploy|RELIABILITY|index))/, 0.8], [/./, 0.4]];

const field = document.querySelector("input[name=q]");
const sections = SECTIONS.map(([href, page, heading, text, defines]) => ({
  href, page, heading, text, defines,
  weight: WEIGHTS.find(([path]) => path.test(href))[1],
  lower: { page: page.toLowerCase(), heading: heading.toLowerCase(), text: text.toLowerCase() },
}));

// "rotate" also finds "rotating" and "rotation".
const stem = (word) => word.replace(/^([a-z]{4,}?)(ing|ions?|e[ds]?|s)$/, "$1");

function wordsOf(query) {
  const all = query.toLowerCase().split(/\s+/).map((word) => word.replace(/^["'`(]+|["'`),.:?]+$/g, "")).filter(Boolean);
  const meaningful = all.filter((word) => !FILLERS.has(word));
  return (meaningful.length ? meaningful : all).map(stem);
}

// Zero unless the section has every word. A definition is found only by its name, which may lack the keys above it.
function score({ lower, weight, defines }, words, phrase) {
  if (defines) return phrase === defines || defines.endsWith(`.${phrase}`) ? 100 : phrase.endsWith(`.${defines}`) ? 90 : 0;
  let sum = lower.heading === phrase ? 20 : lower.heading.includes(phrase) || (words.length > 1 && lower.text.includes(phrase)) ? 8 : 0;
  if (lower.heading === lower.page && words.every((word) => lower.page.includes(word))) sum += 3;
  for (const word of words) {
    const count = lower.text.split(word).length - 1;
    const points = (lower.heading.includes(word) ? 6 : 0) + (lower.page.includes(word) ? 2 : 0) + 4 * count / (count + 1 + lower.text.length / 1000);
    if (!points) return 0;
    sum += points;
  }
  return sum * weight;
}

function element(name, properties, ...children) {
  const created = Object.assign(document.createElement(name), properties);
  created.append(...children);
  return created;
}

function excerpt({ text, lower }, words, phrase) {
  const match = [phrase, ...words].map((word) => lower.text.indexOf(word)).find((at) => at >= 0) ?? 0;
  const start = text.lastIndexOf(" ", Math.max(0, match - EXCERPT / 3)) + 1;
  const shown = (start ? "… " : "") + text.slice(start, start + EXCERPT) + (start + EXCERPT < text.length ? " …" : "");
  const anyWord = new RegExp(`(${words.map((word) => word.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|")})`, "i");
  return shown.split(anyWord).map((part, index) => (index % 2 ? element("mark", {}, part) : part));
}

function search() {
  // A flag is often pasted with its value.
  const phrase = field.value.trim().toLowerCase().replace(/(--[\w.-]+)=\S*/g, "$1");
  const words = wordsOf(phrase);
  const found = (words.length ? sections : [])
    .map((section) => ({ section, points: score(section, words, phrase) }))
    .filter(({ points }) => points > 0)
    .sort((a, b) => b.points - a.points);
  document.querySelector("#count").textContent =
    !words.length ? "Type a flag, the name of an alert, or a few words."
    : !found.length ? `No section contains "${field.value.trim()}". Try fewer words.`
    : found.length > MAX_RESULTS ? `The best ${MAX_RESULTS} of ${found.length} sections`
    : `${found.length} section${found.length > 1 ? "s" : ""}`;
  document.querySelector("#results").replaceChildren(...found.slice(0, MAX_RESULTS).map(({ section }) => element("li", {},
    element("a", { href: section.href }, section.heading === section.page ? section.page : `${section.page}: ${section.heading}`),
    element("p", {}, ...excerpt(section, words, phrase)))));
}

field.value = new URLSearchParams(location.search).get("q") ?? "";
field.addEventListener("input", () => {
  search();
  history.replaceState(null, "", `?${new URLSearchParams({ q: field.value })}`);
});
search();
