'use strict'
// The run: every event as a row of typed arrays, and what follows from them. Nothing here changes once it is read.

const Run = (() => {
  const data = JSON.parse(document.getElementById('data').textContent)
  const n = data.at.length
  const { places, kinds, texts, roles } = data
  const kind = Uint8Array.from(data.kind)
  const subkind = Uint8Array.from(data.subkind)
  const place = Uint32Array.from(data.place)
  const text = Uint32Array.from(data.text)
  const peer = Int32Array.from(data.peer, number => number - 1)
  const cause = Int32Array.from(data.cause, (back, row) => (back === 0 ? -1 : row - back))
  const at = new Float64Array(n)
  // A number has 53 bits, and a wall clock needs more. So texts take their times from `exact`, and `at` only places the events in
  // the diagram. With a wall clock, it counts from the first event.
  const exact = new BigUint64Array(n)
  const origin = data.at[0] > 1e15 ? BigInt(data.at[0]) : 0n
  for (let row = 0, now = 0n; row < n; row++) {
    exact[row] = now += BigInt(data.at[row])
    at[row] = Number(now - origin)
  }
  for (const [row, time] of data.early ?? []) exact[row] = BigInt(time)
  for (const column of ['at', 'kind', 'subkind', 'place', 'text', 'peer', 'cause']) data[column] = null

  const K = Object.fromEntries(kinds.map((name, index) => [name, index]))
  const S = Object.fromEntries(data.subkinds.map((name, index) => [name, index]))
  const arrives = new Int32Array(n).fill(-1)
  const isRepeated = new Uint8Array(n)
  for (let row = 0; row < n; row++) {
    if (kind[row] !== K.received || cause[row] < 0) continue
    if (arrives[cause[row]] < 0) arrives[cause[row]] = row
    else isRepeated[row] = 1
  }

  // What each row caused: rows first[row] to first[row + 1] of `caused`, ascending.
  const first = new Uint32Array(n + 1)
  for (let row = 0; row < n; row++) if (cause[row] >= 0) first[cause[row] + 1]++
  for (let row = 0; row < n; row++) first[row + 1] += first[row]
  const caused = new Uint32Array(first[n])
  const filled = first.slice(0, n)
  for (let row = 0; row < n; row++) if (cause[row] >= 0) caused[filled[cause[row]]++] = row

  // A message is slow if it takes more than four times the median.
  const delays = []
  const step = Math.max(1, Math.floor(n / 20000))
  for (let row = 0; row < n; row += step) if (arrives[row] >= 0) delays.push(at[arrives[row]] - at[row])
  delays.sort((a, b) => a - b)
  const slow = 4 * (delays[delays.length >> 1] ?? 0)

  // A message without an arrival was lost with its connection, or was still on its way at the end if it was sent
  // shortly before.
  const end = n > 0 ? at[n - 1] : 0
  const isMissing = row => kind[row] === K.sent && arrives[row] < 0
  const isLost = row => isMissing(row) && at[row] + slow <= end

  const violations = []
  const faults = []
  for (let row = 0; row < n; row++) {
    if (kind[row] === K.violated) violations.push(row)
    else if (kind[row] === K.fault) faults.push(row)
  }

  // A recorded history has the same words for the call of an operation and for its return.
  const isRecorded = Object.keys(data.tracks).length === 0

  function words(row) {
    const said = texts[text[row]]
    const other = peer[row] < 0 ? '' : places[peer[row]]
    switch (kind[row]) {
      case K.sent: return `→ ${other}  ${said}${isLost(row) ? '  (never arrived)' : isMissing(row) ? '  (on its way at the end)' : ''}`
      case K.received: return `← ${other}  ${said}${isRepeated[row] ? '  (again)' : ''}`
      case K.lost: return `✕ ${other}  ${said}`
      case K.operation: return isRecorded ? `${said}  (${cause[row] < 0 ? 'call' : 'return'})` : said
      default: return said
    }
  }

  // The words of an event in the diagram, and those where there is little room.
  const label = row => data.labels[text[row]] ?? words(row)
  const shortLabel = row => data.shortLabels[text[row]] ?? data.labels[text[row]] ?? texts[text[row]]

  // Some histories know no times, only the line of the file in which an event stands, or its place among all events.
  const unit = { lines: 'line', events: 'event' }[data.clock]
  const isUntimed = unit !== undefined

  // A time of the clock, which is a BigInt. Seconds have so many decimals, or else no zeros at the end.
  function time(stamp, decimals) {
    if (isUntimed) return `${unit} ${stamp}`
    const digits = String(stamp).padStart(10, '0')
    const rest = decimals === undefined ? digits.slice(-9).replace(/0+$/, '') : digits.slice(-9).slice(0, decimals)
    return `${digits.slice(0, -9)}${rest === '' ? '' : '.'}${rest}s`
  }
  const timeOf = row => time(exact[row])

  // The first index of an ascending array whose value is not below `value`.
  function lowerBound(array, value, from = 0, to = array.length) {
    while (from < to) {
      const middle = (from + to) >>> 1
      if (array[middle] < value) from = middle + 1
      else to = middle
    }
    return from
  }

  // A disk operation is routine unless the finding names it, or it shortens the log.
  const named = new Set(data.finding.causes)
  const isRoutineDisk = row => kind[row] === K.disk && !named.has(row) && subkind[row] !== S.logShortened

  // Compares two places by their names: `c2` comes before `c10`.
  const collator = new Intl.Collator('en', { numeric: true })
  const byName = (one, other) => collator.compare(places[one], places[other])

  // In whole Kafka, only a partition has a leader.
  const roleName = role => (data.brokers !== undefined && roles[role] === 'leader' ? 'active controller' : roles[role])

  const effects = row => caused.subarray(first[row], first[row + 1])
  const operations = data.operations.map(([of, said, ending, invoke, end]) => ({ place: of, text: said, ending, invoke, end }))
  // The lines of a core's own log are no events, so they have no rows. Each follows the row `after`.
  const log = (data.log ?? []).map(([after, time, of, said, warns, index]) => ({ after, at: BigInt(time), place: of, text: said, warns, index }))
  // The search for a subject's `query` finds exactly its events and log lines.
  const subjects = data.subjects.map(([of, { rows, lines }, name]) => ({ query: `${of}: ${name}`, rows: new Set(rows), lines: new Set(lines) }))
  // The operations of each conflict: that of the finding, then those of further keys.
  const conflicts = [data.finding.conflict.map(([index]) => index), ...data.keys.further.map(([, indexes]) => indexes)].filter(indexes => indexes.length > 0)
  // The first answer of a key or log that no order explains, and the state before it.
  const stops = data.stops.map(([index, state, sentence]) => ({ index, state, sentence }))
  // Of the answers of a conflict, the one at which its order stops, or else the last.
  function wrongRow(indexes) {
    const stop = stops.find(({ index }) => indexes.includes(index))
    const named = (stop === undefined ? indexes : [stop.index]).map(index => operations[index])
    const answered = named.filter(({ ending, end }) => ending === 0 && end >= 0)
    return (answered.length > 0 ? answered : named).reduce((row, { invoke, end }) => Math.max(row, invoke, end), 0)
  }
  const wrongRows = conflicts.map(wrongRow)
  // A recorded history has no events for its violations, and a run may judge its answers only at its end.
  const violationRows = [...wrongRows, ...(data.isAboutConflict && conflicts.length > 0 ? [] : violations)].sort((a, b) => a - b)
  operations.forEach((operation, index) => { operation.index = index })
  for (const [index, answer] of data.answers) operations[index].answer = answer
  for (const verdict of ['undecided', 'violated']) for (const index of data.keys[verdict]) operations[index].keyVerdict = verdict
  return {
    conflicts, wrongRows, stops, unit, violationRows, keys: data.keys, cycles: data.cycles, order: data.order, leads: data.leads, names: data.names,
    log, n, at, place, kind, subkind, text, peer, cause, arrives, isRepeated, isLost, effects, slow, violations, faults, operations,
    places, kinds, texts, roles, K, S, words, label, shortLabel, time, timeOf, exact, lowerBound, byName, isRoutineDisk,
    isRecorded, isUntimed, title: data.title, finding: data.finding, facts: data.facts, tracks: data.tracks, logs: data.logs, waits: data.waits,
    threads: data.threads ?? '', end, origin, brokers: data.brokers, roleName, subjects, logged: data.logged,
    lines: data.lines ?? [], changes: data.changes, plots: data.plots, chances: data.chances, availability: data.availability, measured: data.measured,
  }
})()

// What is known of every node at an event: the last change up to it.
const Nodes = (() => {
  const fields = ['role', 'epoch', 'leader', 'vote', 'hw', 'end', 'recovering', 'paused', 'voters']
  const of = new Map()
  for (const [place, track] of Object.entries(Run.tracks)) {
    const node = {}
    for (const field of fields) node[field] = { at: Int32Array.from(track[`${field}At`]), value: track[field] }
    of.set(Number(place), node)
  }
  // The index of the last change up to `row`; -1 where there is none.
  const index = (track, row) => Run.lowerBound(track.at, row + 1) - 1
  function state(place, row) {
    const node = of.get(place)
    const found = {}
    for (const field of fields) {
      const last = index(node[field], row)
      found[field] = last < 0 ? -1 : node[field].value[last]
    }
    return found
  }
  return { of, index, state, places: [...of.keys()].sort((a, b) => a - b) }
})()
