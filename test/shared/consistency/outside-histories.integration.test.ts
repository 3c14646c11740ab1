// Compares our checkers with the known verdicts of histories from Knossos and Porcupine. The files are not part of this
// repository: see `outsideFolder`.
import { describe, expect, test } from 'vitest'
import { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import { createModel } from '#shared/consistency/models/index.ts'
import { createOnlineChecker } from '#shared/consistency/online/index.ts'
import { ONLINE_LIMITS } from '#shared/consistency/online/state.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import { isMissing } from '../../helpers/needs.ts'
import { showsAnomaly } from './linearizable/shows-anomaly.ts'
import { loadHistory, outsideHistories } from './load.ts'
import type { OutsideFile } from './load.ts'
import { eventsOf, feedEvents, onlineVerdict } from './online/events.ts'
import { checkCompleteHistory } from '#shared/consistency/linearizable/complete-history.ts'
import { OUTSIDE_HISTORIES } from './outside.ts'

const WITNESS_STEPS = 10_000_000
const knownVerdict = ({ expected }: OutsideFile): string => (expected.linearizable === true ? 'fine' : 'violated')

describe.skipIf(isMissing('histories'))(OUTSIDE_HISTORIES, () => {
  const files = outsideHistories()

  test('number more than 70', () => expect(files.length).toBeGreaterThan(70))

  test('get their known verdict within 20,000 search steps', () => {
    for (const file of files) {
      const { verdict } = checkCompleteHistory(loadHistory(file.text), 20_000)
      expect(verdict, file.name).toBe(knownVerdict(file))
    }
  })

  test('get their known verdict from the online checker', () => {
    const limits = { ...ONLINE_LIMITS, waiting: 5_000, indeterminate: 5_000, steps: 5_000_000 }
    for (const file of files) {
      const { model, operations } = loadHistory(file.text)
      const state = feedEvents(createModel(model.type, model.init), eventsOf(operations), createOnlineChecker(limits))
      expect(onlineVerdict(state), file.name).toBe(knownVerdict(file))
    }
  })

  test('have small witnesses that violate linearizability on their own', () => {
    const witnesses = files
      .filter(({ expected }) => expected.linearizable === false)
      .map(({ name, text }) => {
        const history = loadHistory(text)
        const result = checkCompleteHistory(history, WITNESS_STEPS)
        if (result.verdict !== 'violated') throw new Error(`${name}: ${result.verdict}`)
        const { operations, from, anomaly } = result.witness
        const model = createModel(history.model.type, history.model.init)
        expect(checkLinearizability(model, operations, new StepMeter(WITNESS_STEPS), from), name).toBe('violated')
        expect(showsAnomaly(anomaly, history.model.type, { operations, from }), name).toBe(true)
        return result.witness
      })
    const sizes = witnesses.map(({ operations }) => operations.length).toSorted((a, b) => a - b)
    expect(sizes.length).toBeGreaterThan(20)
    expect(sizes[sizes.length >> 1]).toBeLessThanOrEqual(4)
    expect(witnesses.filter(({ anomaly }) => anomaly === 'no-order').length).toBeLessThanOrEqual(sizes.length / 4)
  })
})
