// Updates the DOM in place, so that focus, checkboxes, selected text and the scroll position survive.

/** Makes the children of target equal those of source. Elements with an id are matched by it, others by position. */
export function morph(target, source) {
  const wanted = new Set([...source.children].map((child) => child.id));
  const byId = new Map();
  const unkeyed = [];
  for (const child of [...target.childNodes]) {
    if (!child.id) unkeyed.push(child);
    else if (wanted.has(child.id)) byId.set(child.id, child);
    else child.remove();
  }
  const children = [...source.childNodes].map((fresh) => {
    const old = fresh.id ? byId.get(fresh.id) : takeFirst(unkeyed, fresh.nodeName);
    byId.delete(fresh.id);
    return old?.nodeName === fresh.nodeName ? update(old, fresh) : fresh;
  });
  arrange(target, children);
}

function takeFirst(nodes, nodeName) {
  const index = nodes.findIndex((node) => node.nodeName === nodeName);
  return index < 0 ? undefined : nodes.splice(index, 1)[0];
}

/** Positions text last, so that whitespace never forces an element to move. */
function arrange(parent, children) {
  const kept = new Set(children);
  [...parent.childNodes].filter((child) => !kept.has(child)).forEach((child) => child.remove());
  let next = parent.firstElementChild;
  for (const child of children.filter((node) => node instanceof Element)) {
    if (child === next) next = next.nextElementSibling;
    else parent.insertBefore(child, next);
  }
  children.forEach((child, index) => {
    const previous = children[index - 1] ?? null;
    if (child instanceof Element || (child.parentNode === parent && child.previousSibling === previous)) return;
    if (previous) previous.after(child);
    else parent.prepend(child);
  });
}

function update(old, fresh) {
  if (old.isEqualNode(fresh)) return old;
  if (!(old instanceof Element)) {
    old.data = fresh.data;
    return old;
  }
  if (old instanceof HTMLDetailsElement) fresh.open = old.open;
  for (const name of old.getAttributeNames()) if (!fresh.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of fresh.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  morph(old, fresh);
  return old;
}
