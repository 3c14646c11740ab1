import { capitalize } from '../../../i18n/format.ts'
import { sameJson } from '../../../util/json.ts'
import { completedOperations } from './detector.ts'
import type { AnomalyDetector } from './detector.ts'
import { describeOperation, formatReturnTime } from './format.ts'

/** Two operations on a write-once register returned different values. No order can explain that. */
export const twoValues: AnomalyDetector = {
  find(history) {
    const [first, ...others] = completedOperations(history).filter(({ result = null }) => result !== null)
    const second = others.find(({ result }) => !sameJson(result, first?.result))
    if (first === undefined || second === undefined) return null
    return {
      mentioned: [first, second],
      sentence(naming) {
        const [a, b] = [first, second].map(op => `${describeOperation(op, naming)}${formatReturnTime(op)}`)
        return capitalize(`${a}, but ${b}. The value can be set only once.`)
      },
    }
  },
}
