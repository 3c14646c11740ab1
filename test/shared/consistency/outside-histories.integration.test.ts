// Compares our checkers with the known verdicts of histories from Knossos and Porcupine. The files are not part of this
// repository: see `outsideFolder`.
import { describe, expect, test } from 'vitest'
import { z } from 'zod'
import { showsAnomaly } from '#shared/consistency/linearizable/explain/anomalies.ts'
import { realTimeOrder } from '#shared/consistency/linearizable/order.ts'
import { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import { models } from '#shared/consistency/models/index.ts'
import { createOnlineChecker, onlineVerdict } from '#shared/consistency/online/index.ts'
import { ONLINE_LIMITS } from '#shared/consistency/online/state.ts'
import { parseHistory } from '#server/cli/checker/parse/index.ts'
import type { HistoryParseOptions } from '#server/cli/checker/parse/index.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import { isMissing } from '../../helpers/needs.ts'
import { runCliProcess } from '../../server/cli/run.ts'
import { loadHistory } from './load.ts'
import { eventsOf, feedEvents } from './online/events.ts'
import { OUTSIDE_HISTORIES, outsideHistories } from '../../server/cli/checker/parse/outside.ts'
import type { OutsideFile } from '../../server/cli/checker/parse/outside.ts'
import { formatJepsenHistory } from '../../server/cli/checker/parse/print-jepsen.ts'
import { checkHistory, DEFAULT_STEP_BUDGET } from './check-history.ts'

const WITNESS_STEPS = 10_000_000
const knownVerdict = ({ expected }: OutsideFile): string => (expected.linearizable === true ? 'fine' : 'violated')

function parse(name: string, text: string, options: Partial<HistoryParseOptions> = {}) {
  const result = parseHistory(text, { model: null, init: undefined, keyed: false, nil: 'unknown', ...options })
  if (!result.ok) throw new Error(`${name}, line ${result.line}: ${result.error}`)
  return result.history
}

describe.skipIf(isMissing('histories'))(OUTSIDE_HISTORIES, () => {
  const files = outsideHistories()

  test('number more than 70', () => expect(files.length).toBeGreaterThan(70))

  test('are parsed with their model and every operation', () => {
    for (const { name, text, model } of files) {
      const history = parse(name, text)
      const { ops } = JSON.parse(text) as { ops: unknown[] }
      expect([name, history.model, history.operations.length]).toEqual([name, model, ops.length])
    }
  })

  test('get their known verdict within 20,000 search steps', () => {
    for (const file of files) {
      const { verdict } = checkHistory(loadHistory(file.text), 'linearizable', { steps: 20_000 })
      expect(verdict, file.name).toBe(knownVerdict(file))
    }
  })

  test('get their known verdict from the online checker', () => {
    const limits = { ...ONLINE_LIMITS, waiting: 5_000, indeterminate: 5_000, steps: 5_000_000 }
    for (const file of files) {
      const { model, operations } = loadHistory(file.text)
      const state = feedEvents(
        models[model.type]!.create(model.init),
        eventsOf(operations),
        createOnlineChecker(limits),
      )
      expect(onlineVerdict(state), file.name).toBe(knownVerdict(file))
    }
  })

  test("keep their verdict when printed in Jepsen's format and parsed again", () => {
    // Porcupine's histories record reads that found null, which Jepsen's format cannot express.
    for (const file of files.filter(({ name }) => name.startsWith('knossos'))) {
      const options = { model: file.model.type, init: JSON.stringify(file.model.init) }
      const history = parse(file.name, formatJepsenHistory(parse(file.name, file.text)), options)
      expect(checkHistory(history, 'linearizable', { steps: DEFAULT_STEP_BUDGET }).verdict, file.name).toBe(
        knownVerdict(file),
      )
    }
  })

  test('get their known verdict from `netsplit check`', async () => {
    const { out } = await runCliProcess(['check', '--json', ...files.map(({ path }) => path)])
    const report = z.object({ files: z.array(z.object({ verdict: z.string() })) }).parse(JSON.parse(out))
    expect(report.files.map(({ verdict }, index) => [files[index]?.name, verdict])).toEqual(
      files.map(file => [file.name, knownVerdict(file)]),
    )
  })

  test('have small witnesses that violate linearizability on their own', () => {
    const witnesses = files
      .filter(({ expected }) => expected.linearizable === false)
      .map(({ name, text }) => {
        const history = loadHistory(text)
        const result = checkHistory(history, 'linearizable', { steps: WITNESS_STEPS })
        if (result.verdict !== 'violated') throw new Error(`${name}: ${result.verdict}`)
        const { operations, from, anomaly } = result.witness
        const model = models[history.model.type]!.create(history.model.init)
        expect(checkLinearizability(model, operations, new StepMeter({ steps: WITNESS_STEPS }), from), name).toBe(
          'violated',
        )
        expect(showsAnomaly(anomaly, history.model.type, { operations, from, before: realTimeOrder }), name).toBe(true)
        return result.witness
      })
    const sizes = witnesses.map(({ operations }) => operations.length).toSorted((a, b) => a - b)
    expect(sizes.length).toBeGreaterThan(20)
    expect(sizes[sizes.length >> 1]).toBeLessThanOrEqual(4)
    expect(witnesses.filter(({ anomaly }) => anomaly === 'no-order').length).toBeLessThanOrEqual(sizes.length / 4)
  })
})
