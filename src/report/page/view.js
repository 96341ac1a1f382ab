'use strict'
// The view: the window of time, the selected event, the search. The address of the page keeps it.

const View = (() => {
  const GROUPS = {
    messages: ['sent', 'received', 'lost'], disk: ['disk'], timers: ['tick'], notes: ['note', 'state'],
    faults: ['fault', 'started', 'down'], operations: ['operation'], log: [],
  }
  const groupOf = new Array(Run.kinds.length).fill(null)
  for (const [name, kinds] of Object.entries(GROUPS)) for (const kind of kinds) groupOf[Run.K[kind]] = name

  // `line` is the selected line of `Run.log`, or -1; `shownLog` has the indexes of the lines that the list shows.
  // `by` is the scale: 'time', 'steps' (one for each event), 'labels' or 'story'. While `isFolded`, the diagram shows only the story.
  // `key` is the index of the chosen key, or -1. `terms` are the words of the query that filter the events. `miss` says that the
  // query names a line that the page lacks.
  const view = { from: 0, to: 1, by: 'time', isFolded: false, row: 0, query: '', hidden: new Set(), line: -1, shownLog: [], key: -1, terms: [], miss: '' }
  // A search for a line narrows a window with more than `CROWD` events to `NEIGHBOURS` on each side.
  const [CROWD, NEIGHBOURS] = [500, 20]
  const shown = new Uint8Array(Run.n).fill(1)
  let shownCount = Run.n
  const listeners = []
  let isDue = false
  let addressTimer = 0

  const inRun = row => Math.min(Run.n, Math.max(0, Math.ceil(row)))
  // Where a row stands, where the run ends, and the first row that does not stand before a value.
  const SCALES = {
    time: { x: row => Run.at[row], last: Math.max(1, Run.end), rowAt: value => Run.lowerBound(Run.at, value) },
    steps: { x: row => row, last: Math.max(1, Run.n), rowAt: inRun },
    labels: { x: Stretch.x, get last() { return Math.max(1, Stretch.x(Run.n)) }, rowAt: Stretch.rowAt },
    story: { x: Story.x, last: Story.last, rowAt: value => inRun(Story.rowAt(value)) },
  }
  const x = row => SCALES[view.by].x(row)
  const last = () => SCALES[view.by].last
  const rowAt = value => SCALES[view.by].rowAt(value)
  const isCounted = () => view.by === 'steps' || (view.by === 'time' && Run.isUntimed)

  function changed(what) {
    for (const listener of listeners) if (listener.on.includes(what)) listener.isDue = true
    clearTimeout(addressTimer)
    addressTimer = setTimeout(writeAddress, 150)
    if (isDue) return
    isDue = true
    requestAnimationFrame(() => {
      isDue = false
      for (const listener of listeners) {
        if (!listener.isDue) continue
        listener.isDue = false
        listener.act()
      }
    })
  }

  // Calls `act` before the next frame whenever one of these has changed: 'window', 'scale', 'row', 'shown', 'fold', 'size', 'key',
  // 'sight'. With `isDue`, also before the first frame.
  const onChange = (on, act, isDue = true) => listeners.push({ on, act, isDue })

  function look(from, to) {
    // In a very long run, the ends of a narrower window would round to the same number.
    const least = Math.max(isCounted() ? 4 : 1000, last() / 2 ** 48)
    const span = Math.min(Math.max(to - from, least), last() * 1.1)
    const middle = (from + to) / 2
    const margin = last() * 0.05
    view.from = Math.min(Math.max(middle - span / 2, -margin), last() + margin - span)
    view.to = view.from + span
    changed('window')
  }

  function zoom(factor, around = x(view.row)) {
    const inside = around >= view.from && around <= view.to ? around : (view.from + view.to) / 2
    look(inside - (inside - view.from) * factor, inside + (view.to - inside) * factor)
  }

  const pan = share => look(view.from + (view.to - view.from) * share, view.to + (view.to - view.from) * share)

  function all() {
    if (view.by === 'story') use('time')
    fold(false)
    look(-last() * 0.01, last() * 1.02)
  }

  // The view with which the page of a failure opens.
  function story() {
    if (Story.steps.length === 0) return
    use('story')
    fold(true)
    const { from, to } = Story.frame(Lanes.canvas.clientWidth - Lanes.GUTTER - 8)
    look(from, to)
    if (!Story.stepAt.has(view.row)) select(Story.steps[Story.steps.length - 1].row)
  }

  // Gives each bar the width of its label. The selection stands at this share of the window.
  function stretch(share = 0.5) {
    use('labels')
    fold(false)
    const span = (Lanes.canvas.clientWidth - Lanes.GUTTER - 8) * Stretch.PIXEL
    look(x(view.row) - span * share, x(view.row) + span * (1 - share))
  }

  function use(scale) {
    view.by = scale
    changed('scale')
  }

  function fold(isFolded) {
    if (view.isFolded === (isFolded && Story.steps.length > 0)) return
    view.isFolded = !view.isFolded
    changed('fold')
  }

  function select(row, line = -1) {
    if (row < 0 || row >= Run.n) return
    view.row = row
    view.line = line
    if (!Story.has(row)) fold(false)
    const span = view.to - view.from
    if (x(row) < view.from + span * 0.02 || x(row) > view.to - span * 0.02) look(x(row) - span / 2, x(row) + span / 2)
    changed('row')
  }

  // Selects a row, and scrolls the page to its lane.
  function point(row) {
    select(row)
    changed('sight')
  }

  function choose(key) {
    view.key = key
    changed('key')
  }

  // The window around these rows.
  function show(rows) {
    const [low, high] = [x(rows[0]), x(rows[rows.length - 1])]
    const margin = Math.max((high - low) * 0.15, isCounted() ? 5 : 200000)
    look(low - margin, high + 2 * margin)
  }

  // Changes the scale, and keeps the events of the window.
  function rescale(scale) {
    const [from, to] = [rowAt(view.from), Math.max(rowAt(view.to) - 1, 0)]
    use(scale)
    look(x(Math.min(from, Run.n - 1)), x(Math.min(Math.max(to, from), Run.n - 1)))
    select(view.row)
  }

  // Which rows are shown: those of groups that are not hidden, in which every word of the query is found.
  function filter() {
    const subject = Run.subjects.find(({ query }) => query === view.query)
    const terms = (subject === undefined && keyOf(view.query) < 0 ? termsOf(view.query) : []).filter(term => !isPlaceInTime(term))
    view.terms = subject === undefined ? terms : [view.query]
    const line = termsOf(view.query).map(lineOf).find(line => line >= 0)
    view.miss = line !== undefined && Lines.rowOf(line) < 0 ? `no operation in line ${line}` : ''
    const lower = terms.length > 0 ? Run.texts.map(text => text.toLowerCase()) : []
    const tests = terms.map(term => ({
      place: Run.places.map(name => (name.toLowerCase() === term ? 1 : 0)),
      kind: Run.kinds.map(name => (name === term ? 1 : 0)),
      text: Uint8Array.from(lower, text => (text.includes(term) ? 1 : 0)),
      never: 'never arrived'.includes(term) && term.length > 3,
    }))
    const group = groupOf.map(name => (view.hidden.has(name) ? 0 : 1))
    shownCount = 0
    for (let row = 0; row < Run.n; row++) {
      let isShown = subject?.rows.has(row) === false ? 0 : group[Run.kind[row]]
      for (const test of tests) {
        isShown &= test.text[Run.text[row]] | test.place[Run.place[row]] | test.kind[Run.kind[row]]
          | (Run.peer[row] >= 0 && test.place[Run.peer[row]])
          | (test.never && Run.isLost(row))
      }
      shown[row] = isShown
      shownCount += isShown
    }
    const isFound = line => subject?.lines.has(line.index) ?? terms.every((term, index) => term === 'log' || tests[index].place[line.place] || line.text.toLowerCase().includes(term))
    view.shownLog = view.hidden.has('log') ? [] : [...Run.log.keys()].filter(index => isFound(Run.log[index]))
    changed('shown')
  }

  const UNITS = [...(Lines.exist ? ['line'] : []), ...(Run.isUntimed ? [Run.unit] : [])]
  const TERM = new RegExp([...UNITS.map(unit => `${unit}\\s*\\d+\\b`), '\\S+'].join('|'), 'g')

  // A query may name a client, a time, a line or a key as the sentences of the page do.
  function termsOf(query) {
    const asLane = (whole, number) => (Run.isRecorded && Run.places.includes(`c${number}`) ? `c${number}` : whole)
    const text = query.toLowerCase().replace(/\bclient\s+(\d+)\b/g, asLane).replace(/(?<!\S)(\d+\.\d+) s\b/g, '$1s')
    return text.match(TERM) ?? []
  }
  const keyOf = query => Run.keys.all.findIndex(([name]) => query.trim() === `key ${name}`)

  // `#120` is an event, `line 14` a line of the file, and `2.6s` or `event 14` a moment.
  const MOMENT = Run.isUntimed ? new RegExp(`^${Run.unit}\\s*(\\d+)$`) : /^(\d+)(?:\.(\d+))?s$/
  const lineOf = term => (UNITS.includes('line') ? Number(/^line\s*(\d{1,15})$/.exec(term)?.[1] ?? -1) : -1)
  const isPlaceInTime = term => /^#\d+$/.test(term) || lineOf(term) >= 0 || MOMENT.test(term)

  // Selects the event of a line. Among very many events its bar could not be seen, so the window then narrows.
  /** @param {number} line */
  function goToLine(line) {
    const row = Lines.rowOf(line)
    if (row < 0) return
    if (rowAt(view.to) - rowAt(view.from) > CROWD) show([Math.max(row - NEIGHBOURS, 0), Math.min(row + NEIGHBOURS, Run.n - 1)])
    Choice.point(row)
  }

  function goTo(term) {
    if (lineOf(term) >= 0) return goToLine(lineOf(term))
    if (term[0] === '#') return point(Math.min(Number(term.slice(1)), Run.n - 1))
    const [, whole, decimals = ''] = MOMENT.exec(term)
    const stamp = BigInt(Run.isUntimed ? whole : whole + decimals.padEnd(9, '0').slice(0, 9))
    const row = Math.min(Run.lowerBound(Run.exact, stamp), Run.n - 1)
    look(x(row) - (view.to - view.from) / 2, x(row) + (view.to - view.from) / 2)
    point(row)
  }

  function search(query) {
    if (keyOf(query) >= 0 || keyOf(view.query) >= 0) Choice.open(keyOf(query))
    view.query = query
    if (query !== '') fold(false)
    filter()
    const moment = termsOf(query).find(isPlaceInTime)
    if (moment !== undefined) goTo(moment)
  }

  function hide(group, isHidden) {
    if (isHidden) view.hidden.add(group)
    else view.hidden.delete(group)
    filter()
  }

  // The next shown row in this direction for which `wanted` holds; -1 if there is none.
  function find(direction, wanted = () => true) {
    for (let row = view.row + direction; row >= 0 && row < Run.n; row += direction) {
      if (shown[row] && wanted(row)) return row
    }
    return -1
  }

  // After another run, the page at the same address has other events.
  const run = `${Run.n}-${Run.end}`

  function address() {
    const parts = [`run=${run}`, `e=${view.row}`, `from=${view.from.toFixed(0)}`, `to=${view.to.toFixed(0)}`]
    if (view.by !== 'time') parts.push(`by=${view.by}`)
    if (view.isFolded) parts.push('only=story')
    if (view.key >= 0) parts.push(`key=${view.key}`)
    if (view.query !== '') parts.push(`q=${encodeURIComponent(view.query)}`)
    if (view.hidden.size > 0) parts.push(`hide=${[...view.hidden].join(',')}`)
    return `#${parts.join('&')}`
  }

  const writeAddress = () => {
    if (location.hash === address()) return
    // Browsers refuse when they are asked too often; the next change asks again.
    try { history.replaceState(null, '', address()) } catch { /* the address stays as it was */ }
  }

  // Takes what the address says; false if it says nothing of this run.
  function readAddress() {
    const said = new Map(location.hash.slice(1).split('&').map(part => part.split('=')))
    const number = name => (said.has(name) && /^-?\d+$/.test(said.get(name)) ? Number(said.get(name)) : null)
    if (number('e') === null || (said.get('run') ?? run) !== run) return false
    use(['steps', 'labels'].includes(said.get('by')) || (said.get('by') === 'story' && Story.steps.length > 0) ? said.get('by') : 'time')
    fold(said.get('only') === 'story')
    view.hidden = new Set((said.get('hide') ?? '').split(',').filter(name => name in GROUPS))
    try { view.query = decodeURIComponent(said.get('q') ?? '') } catch { view.query = '' }
    choose(Run.keys.all[number('key') ?? -1] === undefined ? -1 : number('key'))
    view.line = -1
    view.row = Math.min(Math.max(number('e'), 0), Math.max(Run.n - 1, 0))
    filter()
    if (number('from') !== null && number('to') > number('from')) look(number('from'), number('to'))
    else all()
    changed('row')
    return true
  }

  return Object.assign(view, {
    GROUPS, SCALES, shown, shownCount: () => shownCount, x, last, rowAt, changed, onChange, look, zoom, pan, all, select, show,
    story, stretch, point, choose, fold, rescale, filter, search, hide, find, readAddress,
  })
})()
