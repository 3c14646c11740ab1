import { openSqliteStore } from '#server/store/sqlite.ts'
import { createTestClass, expectOk, startRound } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { Bystanders } from '../../bystanders.ts'

/** About 12 MB as text. */
const ENTRIES = 150_000
const DURATION_MS = 15_000
/** Limit on the bystanders' p99 latency. */
const P99_MS_MAX = 150

/** Pads a class's first round to the size that half an hour of clicking would produce. */
async function lengthen(folder: string, code: string): Promise<void> {
  const store = await openSqliteStore({ folder })
  const { ownerEpoch } = await store.acquire(code)
  const records = Array.from({ length: ENTRIES }, (_, atMs) => ({
    round: 1,
    cluster: 0,
    author: null,
    clientSeq: null,
    body: { t: 'input', input: { kind: 'bookmark', atMs, text: '' } },
  }))
  await store.append(code, ownerEpoch, (await store.lastSeq(code)) + 1, records)
  await store.close()
}

export const repeatedReads: Attack = {
  description: 'a recording of 12 MB is asked for again and again, by every way that leads to it',
  isSlow: true,
  async run({ startServer, assertFast }) {
    const first = await startServer()
    const { opened, instructor } = await createTestClass(first.url, 1)
    await startRound(instructor)
    await expectOk(instructor.command({ kind: 'end' }))
    const { recordings } = await instructor.first('recordings')
    await first.end()
    await lengthen(first.folder, opened.code)
    const { url } = await startServer({ folder: first.folder })
    const bystanders = await Bystanders.join(url, true)
    const endMs = performance.now() + DURATION_MS
    const fetchRepeatedly = async (path: string): Promise<string> => {
      let text = ''
      while (performance.now() < endMs)
        text = await (await fetch(`${url}/api/recordings/${recordings[0]?.id}${path}`)).text()
      return text
    }
    try {
      const [text = ''] = await Promise.all(['', '', '/about', '/facts', '/shares'].map(fetchRepeatedly))
      const { p99Ms } = await bystanders.collectStats()
      assertBlocked(text.split('\n').length > ENTRIES, 'the recording did not come whole')
      assertFast(p99Ms < P99_MS_MAX, `another class waited ${p99Ms.toFixed(0)} ms for its answers`)
      return `it came whole; a class on that server had 99 of 100 answers within ${p99Ms.toFixed(0)} ms`
    } finally {
      bystanders.leave()
    }
  },
}
