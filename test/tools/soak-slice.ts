// The whole soak takes about two hours, so CI runs one slice of it. `SOAK_SLICE=N` selects the slice, and consecutive
// numbers rotate through everything. Most of the time goes to a few searches that play 10,000 rounds of every mission.
// A slice therefore holds one search for one mission, and a share of the other files.

export const SEARCHES = [
  'random-actions.test.ts',
  'correct-rules.test.ts',
  'adversary/adversary.test.ts',
  'seed-search/seed-search.soak.ts',
].map(file => `test/shared/missions/contract/${file}`)
/** Into how many shares the other files are divided. */
const SHARES = 40

/** Reads `SOAK_SLICE`: null for the whole soak. Throws unless it is a whole number. */
function selectedSlice(): number | null {
  const text = process.env['SOAK_SLICE'] ?? ''
  if (!/^\d*$/.test(text)) throw new Error(`SOAK_SLICE must be a whole number, not "${text}".`)
  return text === '' ? null : Number(text)
}

/** Selects the files of a slice from all files of the soak. */
export function filesOfSlice(files: readonly string[], slice = selectedSlice()): string[] {
  if (slice === null) return [...files]
  const missing = SEARCHES.find(search => !files.includes(search))
  if (missing !== undefined) throw new Error(`${missing} is not in the soak: update SEARCHES.`)
  return [
    ...SEARCHES.filter((_, index) => index === slice % SEARCHES.length),
    ...files.filter(file => !SEARCHES.includes(file)).filter((_, index) => index % SHARES === slice % SHARES),
  ]
}

/** Selects the one case, such as a mission, that a long test runs in a slice. The whole soak runs all of them. */
export function casesOfSlice<T>(cases: readonly T[], slice = selectedSlice()): T[] {
  return cases.filter((_, index) => slice === null || index === Math.floor(slice / SEARCHES.length) % cases.length)
}
