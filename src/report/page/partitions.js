'use strict'
// Whole Kafka after the selected event: the roles of the servers, and one partition with its leader and the log of each replica.

const Partitions = (() => {
  const { element } = Finding
  /** @typedef {{label: string, epoch: number, isFollowed: boolean, beginsBatch: boolean}} Entry */
  /** @typedef {{records: Map<number, Entry>, end: number, watermark: number}} Replica */
  /** @typedef {{leader: number | null, epoch: number, replicas: number[], in_sync: number[]}} Metadata */
  const COLOURS = 8
  // So many offsets are drawn around each record of the story, and before the end of each log.
  const AROUND = 4
  /** @type {{partitions: string[], data: object[], events: [number, number, any][]}} */
  const { partitions, data, events } = Run.brokers ?? { partitions: [], data: [], events: [] }
  const followed = new Set(data.map(subject => JSON.stringify(subject)))
  const roles = new Map(events.filter(([, , { event }]) => event === 'roles').map(([, place, what]) => [place, what.roles.join(' and ')]))
  const names = [...new Set([...partitions, ...events.filter(([, , { event }]) => event === 'metadata').map(([, , what]) => what.partition).sort()])]
  const chooser = element('select')
  chooser.ariaLabel = 'Partition'
  chooser.append(...names.map(name => element('option', '', name)))
  chooser.addEventListener('change', show)
  document.getElementById('chosen')?.append(chooser)

  /** @param {string} partition @param {number} row */
  function after(partition, row) {
    /** @type {Map<number, Replica>} */
    const replicas = new Map()
    /** @type {Metadata | undefined} */
    let metadata
    for (const [at, place, what] of events) {
      if (at > row) break
      if (what.partition !== partition) continue
      if (what.event === 'metadata') metadata = what
      else if (Nodes.of.has(place)) replicas.set(place, changed(replicas.get(place) ?? { records: new Map(), end: 0, watermark: 0 }, what))
    }
    return { metadata, replicas: [...replicas].sort(([one], [other]) => one - other) }
  }

  /** @param {Replica} replica */
  function changed(replica, { event, offset, epoch, records, about }) {
    const kept = stays => new Map([...replica.records].filter(([at]) => stays(at)))
    if (event === 'high_watermark') return { ...replica, watermark: offset }
    if (event === 'log_starts') return { ...replica, records: kept(at => at >= offset) }
    if (event === 'log_ends') return { records: kept(at => at < offset), end: offset, watermark: Math.min(replica.watermark, offset) }
    records.forEach(([at, label], index) => {
      replica.records.set(at, { label, epoch, beginsBatch: index === 0, isFollowed: followed.has(JSON.stringify(about?.[index])) })
      replica.end = at + 1
    })
    return replica
  }

  // Null stands for the offsets that are left out.
  /** @param {Replica[]} replicas */
  function columnsOf(replicas) {
    const marks = replicas.flatMap(({ records, end, watermark }) => [end - 1, watermark - 1, ...[...records].filter(([, it]) => it.isFollowed).map(([at]) => at)])
    const all = [...new Set(replicas.flatMap(({ records }) => [...records.keys()]))].sort((a, b) => a - b)
    const shown = all.map(offset => (marks.some(mark => Math.abs(mark - offset) <= AROUND) ? offset : null))
    return shown.filter((offset, index) => offset !== null || shown[index - 1] !== null)
  }

  /** @param {Replica} replica @param {number | null} offset */
  function cell({ records, watermark }, offset) {
    const entry = offset === null ? undefined : records.get(offset)
    const made = element('td', `${entry?.isFollowed ? 'contested' : ''} ${offset === watermark - 1 ? 'committed' : ''}`)
    if (entry === undefined) return made
    const record = element('span', `record epoch${entry.epoch % COLOURS} ${entry.beginsBatch ? 'batch' : ''}`, entry.label || '·')
    record.append(element('sub', '', entry.epoch))
    record.title = `offset ${offset}, leader epoch ${entry.epoch}`
    made.append(record)
    return made
  }

  /** @param {number} place @param {Metadata | undefined} metadata */
  function standing(place, metadata) {
    const id = Number(Run.places[place].slice(1))
    const part = metadata === undefined ? '' : metadata.leader === id ? 'leader' : metadata.in_sync.includes(id) ? 'in sync' : metadata.replicas.includes(id) ? 'out of sync' : 'removed'
    return Run.roles[Nodes.state(place, View.row).role] === 'down' ? `${part} (down)` : part
  }

  /** @param {Metadata} metadata */
  function summary({ leader, epoch, replicas, in_sync }) {
    const nodes = ids => ids.map(id => `n${id}`).join(' ') || 'none'
    return `leader ${nodes(leader === null ? [] : [leader])} in epoch ${epoch}, in-sync replicas ${nodes(in_sync)}, replicas ${nodes(replicas)}`
  }

  function show() {
    const [section, table, state] = ['partition', 'replicas', 'partitionstate'].map(id => document.getElementById(id))
    if (names.length === 0 || !section || !table || !state) return
    const { metadata, replicas } = after(chooser.value, View.row)
    const columns = columnsOf(replicas.map(([, replica]) => replica))
    const line = (heads, cells) => {
      const made = element('tr')
      made.append(...heads.map(head => element('th', '', head)), ...cells)
      return made
    }
    table.replaceChildren(
      line(['replica', '', 'high watermark', 'log end', ...columns.map(offset => offset ?? '…')], []),
      ...replicas.map(([place, replica]) => line([Run.places[place], standing(place, metadata), replica.watermark, replica.end], columns.map(offset => cell(replica, offset)))),
    )
    state.textContent = `at ${Story.time(View.row)}${metadata === undefined ? '' : `: ${summary(metadata)}`}`
    section.hidden = false
  }

  return { roles, show }
})()
