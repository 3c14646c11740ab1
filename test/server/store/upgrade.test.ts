import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { beforeEach, describe, expect, test } from 'vitest'
import { parseDraft } from '#client/model/sheets/draft.ts'
import { loadRecordingFile } from '#client/pages/replay/load.ts'
import type { LoadState } from '#client/pages/replay/load.ts'
import { textsIn } from '#text/common'
import { openSqliteStore } from '#server/store/sqlite.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { computeRoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import { checksumHex } from '#shared/sim/engine/hash.ts'
import {
  upgradeClassRecord,
  upgradeFaultPlan,
  upgradeResultSlides,
  upgradeSheetWork,
} from '#shared/sim/model/stored-names.ts'
import { SIM_VERSION } from '#shared/sim/simulation.ts'
import { missions, missionOf } from '#shared/missions/index.ts'
import { expectOk, joinAt, startTestServer, until } from '../harness/classroom.ts'
import {
  CODE,
  expectMigrated,
  KEYS,
  newPlan,
  newSession,
  oldHeader,
  oldPlan,
  oldSession,
  RECORDING_ID,
  reflection,
  ROWS,
  STUDENT,
  TABLES,
  worksheets,
} from './schema-6.ts'
import { netsplit } from '../cli/run.ts'
import { parseRecording } from '../../helpers/recordings.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'

const simVersions = { recorded: 6, current: SIM_VERSION }

let folder: string
beforeEach(() => {
  folder = temporaryFolder()
})

describe('a database of schema version 6', () => {
  beforeEach(() => {
    const db = new DatabaseSync(join(folder, 'netsplit.sqlite'))
    db.exec(`${TABLES}; ${ROWS}; PRAGMA user_version = 6`)
    db.close()
  })

  test('gets the current names, and keeps typed text, grades and recordings', async () => {
    const store = await openSqliteStore({ folder })
    closeLater(() => store.close())
    await expectMigrated(store)
  })

  test('accepts its keys, ends its round in progress, and can play the next', async () => {
    // The class was stored at time 1. Hours later, its whole lesson would have ended.
    const { url, stop } = await startTestServer({ folder, wallMs: () => 60_000 })
    try {
      const get = (path: string, key: string): Promise<Response> =>
        fetch(`${url}/api/${path}`, { headers: { authorization: `Bearer ${key}` } })
      const page = await joinAt(url, CODE, { role: 'instructor', secret: KEYS.coInstructor })
      await until('the refusal', () => page.lobby.loadState === 'unreadable')
      expect(page.lobby).toMatchObject({ phase: 'debrief', recordedSimVersion: 6, currentSimVersion: SIM_VERSION })
      expect(await (await get(`projector/${CODE}`, KEYS.projector)).json()).toMatchObject({ simVersions })
      await expect
        .poll(async () => (await get(`classes/${CODE}/seatings`, KEYS.instructor)).json())
        .toEqual({
          rounds: [
            {
              round: 1,
              mission: 'election',
              simVersions,
              clusters: [{ id: RECORDING_ID, name: 'Heron', seats: [STUDENT, null, null], metrics: null }],
            },
          ],
        })
      const recording = await get(`recordings/${RECORDING_ID}`, KEYS.instructor)
      expect(parseRecording(await recording.text())).toMatchObject({ ok: false, simVersions })
      await expectOk(page.command({ kind: 'brief' }))
      await expectOk(page.command({ kind: 'start', chaos: true }))
      await until('the next round', () => page.lobby.phase === 'round' && page.lobby.currentSimVersion === 0)
    } finally {
      await stop()
    }
  })
})

describe('a recording of simulation version 6', () => {
  const header = JSON.stringify(oldHeader)
  const text = `["${checksumHex(header)}",${header}]\n`
  const sentence = new RegExp(`simulation version 6\\. This \\w+ has version ${SIM_VERSION} and cannot replay it\\.$`)

  test('is refused by the replay page, in both languages', async () => {
    const states: LoadState[] = []
    await loadRecordingFile(new File([text], 'old.jsonl'), state => states.push(state), new AbortController().signal)
    expect(states.at(-1)).toEqual({ state: 'failed', statusText: expect.stringMatching(sentence), canRetry: false })
    expect(textsIn('es').otherSimVersion(simVersions)).toMatch(new RegExp(`versión 6 .* versión ${SIM_VERSION} `))
  })

  test('is refused on the command line', async () => {
    const file = join(folder, 'old.jsonl')
    writeFileSync(file, text)
    const { status, err } = await netsplit(['replay', file])
    expect([status, err.trimEnd()]).toEqual([2, expect.stringMatching(sentence)])
  })

  test('has no metrics for the term table', () => {
    const mission = missionOf({ missionId: 'election' })
    expect(computeRoundMetrics(mission, text)).toBeNull()
  })
})

describe('files and browser storage with the previous names', () => {
  test('upgrades a fault plan', () => {
    expect(parsePlan(missions, JSON.stringify(oldPlan))).toEqual({ ok: true, plan: newPlan })
  })

  test('upgrades a lesson plan', () => {
    expect(parseLessonPlan(JSON.stringify(oldSession))).toEqual({
      ok: true,
      plan: {
        ...newSession,
        mission: { missionId: 'election', level: 'L2' },
        steps: [{ kind: 'play', minutes: 5, cues: [{ kind: 'round', minutes: 5, faults: 'none' }] }],
      },
    })
  })

  test('upgrades a worksheet draft', () => {
    const draft = { work: reflection.before, baseRevision: 1, unacknowledged: [] }
    expect(parseDraft(draft, 'reflection')).toMatchObject({ ...draft, work: reflection.after })
  })

  test.each(worksheets)('leaves an upgraded $sheet worksheet unchanged', ({ after }) => {
    expect(upgradeSheetWork(after)).toEqual(after)
  })
})

test('upgrades the result slides of a stored class and of its lesson plan', () => {
  const recordWith = (part: string) => ({
    shown: { slide: { kind: 'result', part } },
    session: { plan: { steps: [{ cues: [{ kind: 'blank' }, { kind: 'result', part }] }] } },
  })
  expect(['moment', 'answer', 'clusters'].map(part => upgradeResultSlides(recordWith(part)))).toEqual(
    ['cause', 'answer', 'chart'].map(recordWith),
  )
})

test('turns the replay of a stored lesson plan into the story', () => {
  const recordWith = (cue: object) => ({ session: { plan: { steps: [{ kind: 'replay', cues: [cue] }] } } })
  expect(upgradeResultSlides(recordWith({ kind: 'replay', late: 'short' }))).toEqual(
    recordWith({ kind: 'result', part: 'story', late: 'skip' }),
  )
})

describe('ids that the missions renamed', () => {
  test('upgrades the cluster-wide parameters of a class', () => {
    expect(upgradeClassRecord({ setUp: { scenario: 'quorum-store', chosen: { read: 1, write: 2 } } })).toEqual({
      setup: { missionId: 'quorum-store', chosen: { readQuorum: 1, writeQuorum: 2 } },
    })
  })

  test('upgrades the milestone that a plan step waits for', () => {
    const planWith = (milestone: string) => ({ steps: [{ when: { kind: 'reached', milestone } }] })
    expect(upgradeFaultPlan(planWith('logs-mended'))).toEqual(planWith('logs-repaired'))
  })
})

test('drops the subject by which version 1.1 named the projected story', () => {
  const slide = { kind: 'result', part: 'story', frame: 2 }
  expect(upgradeResultSlides({ shown: { slide: { ...slide, subject: 5 } } })).toEqual({ shown: { slide } })
})
