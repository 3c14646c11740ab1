import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { classOf, done, startRound, until } from '../../server/harness/classroom.ts'
import { WAIT_MS } from '../laptops.ts'
import type { Driven } from './driven.ts'

/**
 * Smoke test of a full round: a student joins, becomes a candidate, sees the debrief and opens the replay with its
 * forks. Then the report, projector view and instructor view are opened. No page may show an error. Saves a screenshot
 * of each step if `screenshotDir` is given.
 */
export async function wholeRound(
  browser: Driven,
  url: string,
  { pictures, isCutShort = false }: { pictures?: string; isCutShort?: boolean },
): Promise<void> {
  const {
    opened: { code, secret },
    instructor,
  } = await classOf(url, 0)
  let stops = 0
  const sees = async (selector: string, pattern = /./, meanwhile?: () => Promise<unknown>): Promise<void> => {
    const look = async (): Promise<string> => {
      const seen = await browser.read(`${selector}, .trouble`)
      if (!pattern.test(seen)) await meanwhile?.()
      return seen
    }
    try {
      await expect.poll(look, { message: selector, timeout: WAIT_MS, interval: 300 }).toMatch(pattern)
      expect(await browser.read('.trouble')).toBe('')
    } finally {
      if (pictures !== undefined) writeFileSync(join(pictures, `${++stops}.png`), await browser.picture())
    }
  }
  await browser.goto(`${url}/${code}`)
  await sees('.join-found b')
  await browser.click('[type="submit"]')
  await sees('main', /meet your node/)
  await done(instructor.command({ kind: 'stand-in', afterS: 0 }))
  await done(instructor.command({ kind: 'set-up', scenario: 'election', level: 'L2', clusterSize: 3 }))
  await done(instructor.command({ kind: 'brief' }))
  await sees('.briefing-text')
  await done(instructor.command({ kind: 'start', chaos: false }))
  // Isolate the student, so that even a slow browser learns of no leader before the key is pressed.
  await done(
    instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
  )
  await sees('.stage-host canvas')
  await sees('.plate', /Candidate/, () => browser.press('5'))
  await done(instructor.command({ kind: 'halt', cluster: null }))
  await done(instructor.command({ kind: 'speed', speed: 4 }))
  await sees('.slip')
  if (isCutShort) await done(instructor.command({ kind: 'end' }))
  await until('the end of the round', () => instructor.lobby.phase === 'debrief', 180_000)
  await sees('.reveal:not(.is-lifting) .result', /par\D*\d/i)

  const id = await until('the recording', () => instructor.all('recordings').at(-1)?.recordings[0]?.id)
  await browser.goto(`${url}/replay/${id}#t=1000`)
  await sees('.stage-host canvas')
  await browser.press('w')
  await sees('.what-if', /\d break, \d+ hold/)
  await browser.goto(`${url}/report/${id}`)
  await sees('main table')
  await browser.goto(`${url}/wall#${code}.${(await instructor.first('hostWelcome')).links?.projector}`)
  await sees('.true-map, .par-cluster')
  await startRound(instructor, 3)
  await browser.goto(`${url}/host#${code}.${secret}`)
  await sees('.stage-host canvas')
  await done(instructor.command({ kind: 'end' }))
}
