'use strict'
// The subjects of a failure: the log lines about them beside the story, and a link to all events and log lines of each.

const Subjects = (() => {
  const { element } = Finding

  /** @param {[number, string]} logged */
  function logLine([index, text]) {
    const number = Run.log.findIndex(line => line.index === index)
    if (number < 0) return []
    const line = Run.log[number]
    const button = element('button', 'step')
    button.type = 'button'
    button.title = line.text
    const what = element('span', 'what')
    what.append(element('b', '', `${Run.places[line.place]} `), text)
    button.append(element('span'), what, element('span', 'when', `${(Number(line.at) / 1e9).toFixed(3)} s`))
    button.addEventListener('click', () => View.select(line.after, number))
    const item = element('li')
    item.append(button)
    return [item]
  }

  /** @param {{query: string}} subject */
  function link({ query }) {
    const button = element('button', 'jump', query)
    button.type = 'button'
    button.addEventListener('click', () => {
      View.search(query)
      document.getElementById('list')?.scrollIntoView({ block: 'center' })
    })
    return button
  }

  function build() {
    const [part, lines, links] = ['said', 'saidlines', 'subjects'].map(id => document.getElementById(id))
    if (!part || !lines || !links) return
    lines.append(...Run.logged.flatMap(logLine))
    part.hidden = lines.childElementCount === 0
    links.append(...Run.subjects.map(link))
    links.hidden = Run.subjects.length === 0
  }

  return { build }
})()
