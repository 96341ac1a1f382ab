'use strict'
// The selected event, its causes and effects, and the state of every node at that moment.

const Inspector = (() => {
  const { element, jump } = Finding
  const byId = id => document.getElementById(id)
  // A whole server shows no state of Raft.
  const hasRaft = [...Nodes.of.values()].some(({ epoch, end }) => epoch.at.length + end.at.length > 0)
  const COLUMNS = [
    ['node', (state, place) => Run.places[place], []],
    ...(Partitions.roles.size > 0 ? [['runs as', (state, place) => Partitions.roles.get(place), []]] : []),
    ['role', state => (state.role < 0 ? '–' : Run.roleName(state.role)), ['role']],
    ['epoch', state => orDash(state.epoch), ['epoch']],
    ['leader', state => (state.leader < 0 ? '–' : `n${state.leader}`), ['leader']],
    ['vote', state => (state.vote < 0 ? '–' : `n${state.vote}`), ['vote']],
    ['hw', state => orDash(state.hw), ['hw']],
    ['end', state => orDash(state.end), ['end']],
    ...([...Nodes.of.values()].some(node => node.voters.at.length > 0) ? [['voters', state => named(state.voters), ['voters']]] : []),
    ['', state => [state.recovering === 1 ? 'recovering' : '', state.paused === 1 ? 'paused' : ''].join(' ').trim(), ['recovering', 'paused']],
  ].filter(([name]) => hasRaft || !['epoch', 'leader', 'vote', 'hw', 'end'].includes(name))
  const LOG_LINES = 5
  const logAfter = Uint32Array.from(Run.log, line => line.after)
  const orDash = number => (number < 0 ? '–' : String(number))
  // One bit stands for each node.
  const named = bits => (bits <= 0 ? '–' : [...BigInt(bits).toString(2)].reverse().flatMap((bit, node) => (bit === '1' ? [`n${node}`] : [])).join(' '))

  function show() {
    if (Run.n === 0) return
    const { row } = View
    const event = byId('event')
    event.textContent = `#${row}  ${Run.timeOf(row)}  ${Run.places[Run.place[row]]}\n${Run.words(row)}${delay(row)}${Bars.words(row)}${Order.words(row)}`
    event.className = Run.kind[row] === Run.K.violated ? 'bad' : ''
    byId('links').replaceChildren(...causes(row), ...effects(row))
    byId('moment').textContent = `after #${row}, at ${Run.timeOf(row)}`
    byId('nodes').replaceChildren(...table(row))
    byId('every').hidden = Nodes.places.length === 0
    showLog(row)
  }

  // The last log lines of the node, up to the selected line or event. Only a selected line is shown whole.
  function showLog(row) {
    const place = View.line < 0 ? Run.place[row] : Run.log[View.line].place
    const lines = []
    for (let index = View.line < 0 ? Run.lowerBound(logAfter, row + 1) - 1 : View.line; index >= 0 && lines.length < LOG_LINES; index--) {
      const { after, at, place: of, text } = Run.log[index]
      if (of !== place) continue
      const line = element('button', index === View.line ? 'on' : '')
      line.append(element('span', 'dim', Run.time(at)), ` ${text}`)
      line.addEventListener('click', () => View.select(after, index))
      lines.unshift(line)
    }
    byId('logged').hidden = lines.length === 0
    byId('logger').textContent = `The last log lines of ${Run.places[place]}`
    byId('loglines').replaceChildren(...lines)
  }

  function delay(row) {
    const [sent, arrival] = Run.kind[row] === Run.K.sent ? [row, Run.arrives[row]] : [Run.cause[row], row]
    const isMessage = Run.kind[row] === Run.K.sent || Run.kind[row] === Run.K.received
    return isMessage && sent >= 0 && arrival >= 0 ? `\non its way for ${((Run.at[arrival] - Run.at[sent]) / 1e6).toFixed(3)} ms` : ''
  }

  function link(label, row) {
    const line = element('div')
    line.append(`${label} `, jump(row, `#${row} ${Run.places[Run.place[row]]}  ${Run.words(row)}`))
    return line
  }

  function causes(row) {
    const links = []
    for (let cause = Run.cause[row]; cause >= 0 && links.length < 6; cause = Run.cause[cause]) {
      if (Run.isRoutineDisk(cause)) continue
      links.push(link(links.length === 0 ? 'caused by' : '⤷ caused by', cause))
    }
    return links
  }

  function effects(row) {
    const all = Run.effects(row)
    const links = Array.from(all.subarray(0, 8), effect => link('caused', effect))
    if (all.length > links.length) links.push(element('div', '', `and ${all.length - links.length} more events`))
    return links
  }

  // Cells that this event has changed stand out.
  function table(row) {
    const head = element('tr')
    for (const [name] of COLUMNS) head.append(element('th', '', name))
    const lines = Nodes.places.map(place => {
      const [state, before] = [Nodes.state(place, row), Nodes.state(place, row - 1)]
      const line = element('tr', place === Run.place[row] ? 'here' : '')
      for (const [name, text, fields] of COLUMNS) {
        const isChanged = row > 0 && fields.some(field => state[field] !== before[field])
        const cell = element('td', isChanged ? 'changed' : '', text(state, place))
        if (name === 'role' && state.role >= 0) cell.prepend(element('span', `swatch ${Run.roles[state.role]}`))
        line.append(cell)
      }
      return line
    })
    return Nodes.places.length === 0 ? [] : [head, ...lines]
  }

  return { show }
})()
