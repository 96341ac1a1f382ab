'use strict'
// The link back to the page of a sweep. That page says in the address how many folders above this one it is, and which of its
// failures this is. The address gives only numbers, so it cannot make a link to any other place.

const Sweep = (() => {
  const DEPTH_MAX = 9

  function build() {
    const query = new URLSearchParams(location.search)
    const [depth, failure] = [Number(query.get('sweep')), Number(query.get('failure'))]
    const link = /** @type {HTMLAnchorElement} */ (document.getElementById('sweep'))
    if (!Number.isInteger(depth) || depth < 1 || depth > DEPTH_MAX || !Number.isInteger(failure)) return
    link.href = `${'../'.repeat(depth)}index.html#way${failure}`
    link.hidden = false
  }

  return { build }
})()
