// Measures how soon a challenge shows the result of a run, and how long the page stands still meanwhile.

import type { Browser } from 'playwright-core'
import { valuesOf } from '#shared/challenges/challenge.ts'
import type { Challenge } from '#shared/challenges/challenge.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { isSameSetting } from '#shared/sim/model/challenge.ts'
import type { ChallengeSetting } from '#shared/sim/model/challenge.ts'
import { mapValues } from '#shared/util/map-values.ts'
import { runSetting, waitForRun } from '../../e2e/challenges/steps.ts'
import { median } from '../measure.ts'
import { openPage, slowDown } from './browser.ts'

/** Where the measured settings lie on every slider. The lower end is the most expensive in most challenges. */
const SHARES = [0, 0.125, 0.25, 0.375, 0.5, 0.625, 0.75, 0.875, 1]

interface RunTime {
  totalMs: number
  /** The longest time between two frames. */
  frameMs: number
}

declare const runTimes: RunTime[]

/** Records the frames from each click on Run until the new verdict has been painted. */
function timeRuns(): void {
  const times: RunTime[] = []
  Object.assign(window, { runTimes: times })
  const readVerdict = () => document.querySelector('.challenge-head h2')?.textContent
  function follow(startMs: number, before: string | undefined, previousMs: number, longestMs: number): void {
    const isDone = readVerdict() !== before
    requestAnimationFrame(() => {
      const nowMs = performance.now()
      const frameMs = Math.max(longestMs, nowMs - previousMs)
      if (isDone) times.push({ totalMs: nowMs - startMs, frameMs })
      else follow(startMs, before, nowMs, frameMs)
    })
  }
  const onClick = ({ target, timeStamp }: Event): void => {
    if (target instanceof Element && target.closest('.challenge-run')) follow(timeStamp, readVerdict(), timeStamp, 0)
  }
  addEventListener('click', onClick, { capture: true })
}

/** Returns distinct settings from one end of the sliders to the other, and the solution. */
function settingsToMeasure({ sliders, start, solution }: Challenge): ChallengeSetting[] {
  const at = (share: number) =>
    mapValues(sliders, slider => valuesOf(slider)[Math.round(share * (valuesOf(slider).length - 1))] ?? NaN)
  const all = [start, ...SHARES.map(at), solution]
  return all.filter((setting, index) => all.findIndex(other => isSameSetting(other, setting)) === index).slice(1)
}

/** Runs settings in a newly loaded page, first at this computer's speed and then on a slow one. */
export async function* measureChallengeRuns(browser: Browser, url: string, missionIds: readonly string[]) {
  for (const id of missionIds) {
    const challenge = await loadChallenge(id)
    if (challenge === null) continue
    for (const isSlow of [false, true]) {
      const session = await openPage(browser, timeRuns)
      const { page, context } = session
      await page.goto(`${url}/challenge?mission=${id}`)
      await waitForRun(page)
      if (isSlow) await slowDown(session)
      for (const [index, setting] of settingsToMeasure(challenge).entries()) {
        await runSetting(page, challenge, setting)
        await page.waitForFunction(count => runTimes.length === count, index + 1)
      }
      const times = await page.evaluate(() => runTimes)
      await context.close()
      const totalsMs = times.map(({ totalMs }) => totalMs)
      const frameMs = Math.max(...times.map(time => time.frameMs))
      yield { id, isSlow, medianMs: median(totalsMs), worstMs: Math.max(...totalsMs), frameMs }
    }
  }
}
