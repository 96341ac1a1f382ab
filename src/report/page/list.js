'use strict'
// All shown events, with the log lines of cores among them. Only the entries in sight exist; the scroll bar stands for all of them.
// A long entry wraps, so the scroll bar chooses the first entry in sight, and the others follow it.

const List = (() => {
  const { element } = Finding
  const LINE = 22
  // Browsers cap the height of an element; above it, the scroll bar moves by more than a line.
  const HEIGHT_MAX = 8e6
  const list = document.getElementById('list')
  const rows = document.getElementById('rows')
  // The row of an event, or `Run.n` plus the index of a log line.
  let all = new Uint32Array(0)
  let first = 0
  // The first entry in sight at the end of the list.
  let firstMax = 0
  // Where `reveal` has scrolled to; -1 after the reader has scrolled.
  let revealed = -1

  const visible = () => Math.ceil(list.clientHeight / LINE)
  const scrollMax = () => Math.max(1, list.scrollHeight - list.clientHeight)

  function gather() {
    const [events, lines] = [View.shownCount(), View.shownLog]
    all = new Uint32Array(events + lines.length)
    for (let row = 0, index = 0, next = 0; row < Run.n; row++) {
      if (View.shown[row]) all[index++] = row
      while (next < lines.length && Run.log[lines[next]].after <= row) all[index++] = Run.n + lines[next++]
    }
    firstMax = firstUpTo(all.length - 1)
    document.getElementById('height').style.height = `${Math.min(firstMax * LINE, HEIGHT_MAX) + list.clientHeight}px`
    const part = (some, of) => (some === of ? `all ${of.toLocaleString('en')}` : `${some.toLocaleString('en')} of ${of.toLocaleString('en')}`)
    document.getElementById('count').textContent = part(events, Run.n) + (Run.log.length > 0 ? `, and ${part(lines.length, Run.log.length)} log lines` : '')
    document.getElementById('matches').textContent = View.miss || (View.terms.length === 0 ? '' : `${all.length.toLocaleString('en')} found`)
    reveal()
  }

  // The row of an entry, and the index of its log line; -1 for an event.
  const partsOf = entry => (entry < Run.n ? [entry, -1] : [Run.log[entry - Run.n].after, entry - Run.n])

  // The index of the first entry that does not stand before the selection.
  function selected() {
    let [from, to] = [0, all.length]
    while (from < to) {
      const middle = (from + to) >>> 1
      const [row, line] = partsOf(all[middle])
      if (row < View.row || (row === View.row && line < View.line)) from = middle + 1
      else to = middle
    }
    return from
  }

  const isSelected = entry => entry === (View.line < 0 ? View.row : Run.n + View.line)

  /** @param {number} entry */
  function select(entry) {
    View.select(...partsOf(entry))
    Choice.agree(View.row)
  }

  // Selects the next entry in this direction. After the last one, the first follows.
  function step(direction) {
    if (all.length === 0) return
    const index = selected()
    const next = direction < 0 ? index - 1 : index + (isSelected(all[index]) ? 1 : 0)
    select(all[(next + all.length) % all.length])
  }

  // The first entry of those that fit into the list together, up to this one. It measures them in the list itself.
  function firstUpTo(index) {
    const last = Math.min(index, all.length - 1)
    rows.replaceChildren(...Array.from(all.subarray(Math.max(last + 1 - visible(), 0), last + 1), line))
    const end = rows.lastChild?.getBoundingClientRect().bottom
    const fitting = [...rows.children].filter(row => end - row.getBoundingClientRect().top <= list.clientHeight)
    return Math.max(last + 1 - Math.max(fitting.length, 1), 0)
  }

  // Scrolls so that the selection is in sight.
  function reveal() {
    const index = selected()
    if (index <= first || firstUpTo(index + 1) > first) first = Math.min(firstUpTo(index + (visible() >> 1)), index)
    first = Math.min(first, firstMax)
    list.scrollTop = (first / Math.max(firstMax, 1)) * scrollMax()
    revealed = list.scrollTop
    fill()
  }

  function fill() {
    rows.style.top = `${list.scrollTop}px`
    rows.replaceChildren(...Array.from(all.subarray(first, first + visible() + 1), line))
  }

  function line(entry) {
    const [kind, number, at, place, text] = entry < Run.n ? ofEvent(entry) : ofLog(Run.log[entry - Run.n])
    const made = element('div', `row${kind}${isSelected(entry) ? ' on' : ''}`)
    made.dataset.row = entry
    const words = element('span', '', text)
    words.title = text
    made.append(element('span', 'dim', number), element('span', 'dim', Run.time(at)), element('span', '', Run.places[place]), words)
    return made
  }

  function ofEvent(row) {
    const kind = Run.kind[row] === Run.K.violated ? ' bad' : Run.kind[row] === Run.K.fault || Run.kind[row] === Run.K.down ? ' fault' : ''
    return [kind, `#${row}`, Run.exact[row], Run.place[row], Run.words(row)]
  }

  const ofLog = ({ at, place, text, warns }) => [warns ? ' log warns' : ' log', 'log', at, place, text]

  list.addEventListener('scroll', () => {
    if (list.scrollTop === revealed) return
    revealed = -1
    first = Math.round((list.scrollTop / scrollMax()) * firstMax)
    fill()
  })
  rows.addEventListener('click', event => {
    const line = event.target.closest('.row')
    if (line !== null) select(Number(line.dataset.row))
  })

  return { gather, reveal, step }
})()
