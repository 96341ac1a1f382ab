'use strict'
// A cycle of dependencies: each transaction is a box, and each arrow has its kind and its reason. The boxes stand in a
// column, so a cycle of any length fits any window. The last arrow returns to the first box along the left side.

const Cycle = (() => {
  /** @typedef {{ operation: number, name: string, label: string, sentence: string }} Link A transaction, and its arrow. */
  const { element } = Finding
  const LINKS_MAX = 40
  /** @type {Record<string, string>} */
  const MEANINGS = {
    ww: 'the next transaction wrote a later version',
    wr: 'the next transaction read this write',
    rw: 'the next transaction wrote a later version than this one read',
    process: 'the same client ran the next transaction later',
    realtime: 'the next transaction began after this one completed',
  }

  /** @param {Link} link */
  function box({ operation, name }) {
    const button = /** @type {HTMLElement} */ (Finding.operationStep([operation, '']).querySelector('button'))
    button.prepend(element('b', 'name', name))
    return button
  }

  /** @param {string} label @param {string} sentence */
  function arrow(label, sentence) {
    const made = element('p', 'arrow')
    made.append(element('b', 'label', label), element('span', '', `${sentence}.`))
    return made
  }

  /** @param {Link[]} links */
  function ring(links) {
    const list = element('ol', 'ring')
    const omitted = Math.max(links.length - LINKS_MAX, 0)
    links.forEach((link, place) => {
      const isLast = place === links.length - 1
      if (place >= LINKS_MAX - 1 && !isLast) return
      const item = element('li')
      if (isLast && omitted > 0) item.append(arrow('…', `Not drawn: ${omitted} of the ${links.length} transactions`))
      item.append(box(link), arrow(link.label, link.sentence))
      list.append(item)
    })
    return list
  }

  /**
   * The drawing for a finding, which is empty unless the finding is a cycle.
   * @param {number} finding Its place among the findings. That of the heading is 0.
   * @returns {HTMLElement[]}
   */
  function of(finding) {
    /** @type {Link[]} */
    const links = Run.cycles[finding] ?? []
    if (links.length === 0) return []
    const labels = [...new Set(links.map(link => link.label))]
    const legend = element('p', 'legend')
    legend.append(...labels.flatMap(label => [element('span', '', `${label}: ${MEANINGS[label]}.`), ' ']))
    return [ring(links), legend]
  }

  function build() {
    const section = /** @type {HTMLElement} */ (document.getElementById('cycle'))
    const parts = of(0)
    section.append(...parts)
    section.hidden = parts.length === 0
  }

  return { build, of }
})()
