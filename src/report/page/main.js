'use strict'
// Buttons, keys, the mouse; and the beginning.

const Main = (() => {
  const byId = id => document.getElementById(id)
  const { canvas } = Lanes
  const { K } = Run
  const to = row => { if (row >= 0) View.point(row) }
  const isFault = row => Run.kind[row] === K.fault
  const isWalked = row => !View.isFolded || Story.stepAt.has(row)
  const inLane = row => Run.place[row] === Run.place[View.row]

  const ACTIONS = [
    [['ArrowRight', 'l'], 'next', 'next event; while the diagram is folded, next step of the story', () => to(View.find(1, isWalked))],
    [['ArrowLeft', 'h'], 'previous', 'previous event, or step', () => to(View.find(-1, isWalked))],
    [['Shift+ArrowRight', 'L'], null, 'next event of the same lane', () => to(View.find(1, inLane))],
    [['Shift+ArrowLeft', 'H'], null, 'previous event of the same lane', () => to(View.find(-1, inLane))],
    [['c', 'ArrowUp'], 'cause', 'what caused it', () => to(Run.cause[View.row] ?? -1)],
    [['e', 'ArrowDown'], 'effect', 'what it caused', () => to(Run.effects(View.row)[0] ?? -1)],
    [['f'], 'fault', 'next fault', () => to(View.find(1, isFault))],
    [['F'], null, 'previous fault', () => to(View.find(-1, isFault))],
    [['v'], 'violation', 'the next violation', () => Choice.point(nextViolation())],
    [['o'], null, 'next step of the longest valid order', () => Order.walk(1)],
    [['O'], null, 'previous step of that order', () => Order.walk(-1)],
    [['k'], null, 'fade the keys other than that of the selected operation, or none', () => (View.key < 0 ? Choice.follow(View.row) : View.choose(-1))],
    [['Home'], null, 'first event', () => to(0)],
    [['End'], null, 'last event', () => to(Run.n - 1)],
    [['+', '='], 'in', 'zoom in', () => View.zoom(0.5)],
    [['-'], 'out', 'zoom out', () => View.zoom(2)],
    [['[', ','], null, 'move the window left', () => View.pan(-0.25)],
    [[']', '.'], null, 'move the window right', () => View.pan(0.25)],
    [['0'], 'all', 'the whole run', () => View.all()],
    [['s'], 'story', 'the story of the failure', () => View.story()],
    [['m'], 'unfold', 'all messages, or only those of the story', () => View.fold(!View.isFolded)],
    [['T'], 'time', 'by time', () => View.rescale('time')],
    [['t'], 'order', 'one step for each event, or by time again', () => View.rescale(View.by === 'steps' ? 'time' : 'steps')],
    [['w'], 'stretch', 'each bar as wide as its label', () => View.stretch()],
    [['/'], null, 'search', () => byId('query').focus()],
    [['?'], 'help', 'this help', () => byId('keys').showModal()],
  ]

  const violations = Run.violationRows
  // The wrong answer of the chosen key comes first.
  function nextViolation() {
    const own = Choice.wrongRowOf(View.key)
    return own >= 0 && own !== View.row ? own : violations.find(row => row > View.row) ?? violations[0] ?? -1
  }

  function buttons() {
    for (const [, id, , act] of ACTIONS) if (id !== null) byId(id).addEventListener('click', act)
    byId('violation').disabled = violations.length === 0
    byId('stretch').hidden = Run.operations.length === 0
    byId('fault').disabled = Run.faults.length === 0
    for (const id of ['story', 'unfold']) byId(id).hidden = Story.steps.length === 0
    // With a single kind of event, there is nothing to choose.
    const present = new Set(Run.kind)
    const groups = Object.keys(View.GROUPS).filter(group => (group === 'log' ? Run.log.length > 0 : View.GROUPS[group].some(kind => present.has(K[kind]))))
    byId('filter').hidden = groups.length <= 1
    for (const group of groups.length > 1 ? groups : []) {
      const label = Finding.element('label')
      const box = Finding.element('input')
      box.type = 'checkbox'
      box.dataset.group = group
      box.addEventListener('change', () => View.hide(group, !box.checked))
      label.append(box, group)
      byId('kinds').append(label)
    }
    for (const [keys, , what] of ACTIONS) {
      const line = Finding.element('tr')
      const cell = Finding.element('td')
      keys.forEach((key, index) => cell.append(index === 0 ? '' : ' or ', Finding.element('kbd', '', key.replace('Arrow', ''))))
      line.append(cell, Finding.element('td', '', what))
      byId('keytable').append(line)
    }
  }

  function keys(event) {
    if (event.ctrlKey || event.metaKey || event.altKey || byId('keys').open || event.target === byId('key')) return
    // Outside the lanes, these keys scroll the page.
    if (['ArrowUp', 'ArrowDown', 'Home', 'End'].includes(event.key) && event.target !== canvas) return
    const isTyping = event.target === byId('query')
    if (isTyping) {
      if (event.key === 'Enter') List.step(event.shiftKey ? -1 : 1)
      if (event.key === 'Escape') event.target.blur()
      return
    }
    const name = event.shiftKey && event.key.length > 1 ? `Shift+${event.key}` : event.key
    const action = ACTIONS.find(([keys]) => keys.includes(name))
    if (action === undefined || (event.target.tagName === 'INPUT' && event.key === ' ')) return
    event.preventDefault()
    action[3]()
  }

  function mouse() {
    let grip = null
    function release() {
      grip = null
      canvas.classList.remove('dragged')
    }
    canvas.addEventListener('wheel', event => {
      event.preventDefault()
      const isSideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)
      if (isSideways) View.pan((event.deltaX || event.deltaY) / 1500)
      else View.zoom(1.0015 ** event.deltaY, Lanes.fromX(event.offsetX))
    }, { passive: false })
    canvas.addEventListener('pointerdown', event => {
      canvas.setPointerCapture(event.pointerId)
      grip = { x: event.clientX, from: View.from, to: View.to, hasMoved: false }
    })
    canvas.addEventListener('pointermove', event => {
      if (grip === null) return tip(event)
      const moved = (event.clientX - grip.x) / Lanes.scale()
      grip.hasMoved ||= Math.abs(event.clientX - grip.x) > 3
      canvas.classList.toggle('dragged', grip.hasMoved)
      if (grip.hasMoved) View.look(grip.from - moved, grip.to - moved)
    })
    canvas.addEventListener('pointerup', event => {
      if (grip !== null && !grip.hasMoved) {
        const row = Draw.eventAt(event.offsetX, event.offsetY)
        View.select(row)
        Choice.follow(row)
      }
      release()
    })
    // The browser takes over a vertical swipe, and scrolls the page.
    canvas.addEventListener('pointercancel', release)
    canvas.addEventListener('pointerleave', () => { byId('tip').hidden = true })
    canvas.addEventListener('dblclick', event => View.zoom(0.2, Lanes.fromX(event.offsetX)))
  }

  function tip(event) {
    const row = Draw.eventAt(event.offsetX, event.offsetY)
    byId('tip').hidden = row < 0
    if (row < 0) return
    const [operation, place] = [Bars.operationAt(row), Run.places[Run.place[row]]]
    const first = operation === undefined ? `${Run.timeOf(row)}  ${place}  ${Run.words(row)}` : `${place}  ${Run.texts[operation.text]}`
    showTip(`${first}${Bars.words(row)}${Order.words(row)}`, event)
  }

  // Shows a text beside the pointer, and within the window.
  function showTip(text, event) {
    const shown = byId('tip')
    shown.hidden = false
    shown.textContent = text
    const [right, below] = [innerWidth - shown.offsetWidth - 20, event.clientY + 16]
    shown.style.left = `${Math.max(0, Math.min(event.clientX + 14, right))}px`
    shown.style.top = `${below + shown.offsetHeight <= innerHeight ? below : Math.max(0, event.clientY - 10 - shown.offsetHeight)}px`
  }

  function search() {
    let timer = 0
    const known = Run.places.filter(name => name !== 'world').pop()
    const moment = Run.n === 0 || (!Run.isUntimed && Run.end < 2e8) ? [] : [Run.time(Run.exact[Run.n >> 1], 1)]
    const place = Lines.exist && Run.unit !== 'line' ? 'line 14' : '#120'
    byId('query').placeholder = `search: ${['words', ...(known === undefined ? [] : [known]), place, ...moment].join(', ')}  ( / )`
    byId('query').addEventListener('input', event => {
      clearTimeout(timer)
      timer = setTimeout(() => View.search(event.target.value), 120)
    })
  }

  // Sets the controls to the current view.
  function reflect() {
    const pressed = { story: View.by === 'story', time: View.by === 'time', order: View.by === 'steps', stretch: View.by === 'labels', unfold: !View.isFolded }
    for (const [id, isPressed] of Object.entries(pressed)) byId(id).setAttribute('aria-pressed', String(isPressed))
    document.querySelector('main').classList.toggle('folded', View.isFolded)
    for (const box of document.querySelectorAll('#kinds input')) box.checked = !View.hidden.has(box.dataset.group)
    if (document.activeElement !== byId('query')) byId('query').value = View.query
  }

  // Shows the story; without one, the operations that conflict; without them, the first steps of an order, or the whole run.
  function begin() {
    const { causes, conflict } = Run.finding
    const rows = conflict.flatMap(([index]) => [Run.operations[index].invoke, Run.operations[index].end]).filter(row => row >= 0)
    const core = [...rows, ...causes].sort((a, b) => a - b)
    View.filter()
    View.row = core.length > 0 ? core[core.length - 1] : firstLed()
    const steps = core.length > 0 ? [] : Order.steps().slice(0, Math.ceil(canvas.clientWidth / 90))
    const first = steps.flatMap(({ operation }) => [operation.invoke, operation.end]).filter(row => row >= 0)
    if (first.length > 0) View.row = first[0]
    if (causes.length === 0 && conflict.length > 0) View.row = Run.wrongRows[0]
    if (causes.length > 0) View.story()
    else if (core.length > 0) View.show(core)
    else if (first.length > 0) View.show(first.sort((a, b) => a - b))
    else View.all()
    if (causes.length === 0 && core.length + first.length > 0 && Bars.areCrowded()) View.stretch(core.length > 0 ? 0.8 : 0.02)
    View.changed('row')
  }

  // The first event by which a node becomes leader; without one, the last event.
  function firstLed() {
    const leads = Run.roles.indexOf('leader')
    const rows = [...Nodes.of.values()].flatMap(({ role }) => [...role.at].filter((_, index) => role.value[index] === leads))
    return rows.length > 0 ? Math.min(...rows) : Math.max(Run.n - 1, 0)
  }

  function start() {
    if (Run.n > 0) document.body.style.setProperty('--time', `${Run.time(Run.exact[Run.n - 1], 9).length}ch`)
    Finding.build()
    Plots.build()
    Chances.build()
    Lanes.measure()
    Lanes.arrange()
    buttons()
    search()
    mouse()
    document.addEventListener('keydown', keys)
    View.onChange(['size'], Lanes.measure)
    View.onChange(['window', 'row', 'fold', 'size'], Lanes.arrange)
    View.onChange(['shown', 'scale', 'size'], Overview.forget)
    View.onChange(['shown', 'scale'], Density.forget)
    View.onChange(['key'], () => { Order.arrange(); Choice.show() })
    View.onChange(['window', 'row', 'shown', 'fold', 'size', 'key'], Draw.draw)
    View.onChange(['size'], () => { Finding.fitSentence(); Finding.draw() })
    View.onChange(['window', 'shown', 'size'], Overview.draw)
    View.onChange(['size'], Plots.draw)
    View.onChange(['size'], Chances.draw)
    View.onChange(['row', 'key'], () => { Inspector.show(); Logs.show(); Partitions.show(); Finding.mark(); Order.show(); List.reveal() })
    View.onChange(['shown', 'size'], List.gather)
    View.onChange(['window', 'shown', 'fold'], reflect)
    View.onChange(['sight'], Lanes.reveal, false)
    if (!View.readAddress()) begin()
    addEventListener('hashchange', View.readAddress)
    addEventListener('resize', () => View.changed('size'))
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
      Lanes.readColours()
      View.changed('size')
    })
  }

  return { start, showTip }
})()

Main.start()
