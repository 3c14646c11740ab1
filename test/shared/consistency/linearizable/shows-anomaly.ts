import { explainViolation, findAnomaly } from '#shared/consistency/linearizable/explain/anomalies.ts'
import type { Subhistory } from '#shared/consistency/linearizable/explain/detector.ts'

/** Returns whether the subhistory shows the named anomaly. For `no-order`, returns whether it shows no named one. */
export const showsAnomaly = (anomaly: string, type: string, history: Subhistory): boolean =>
  anomaly === 'no-order'
    ? explainViolation(type, history).anomaly === 'no-order'
    : findAnomaly(anomaly, type, history) !== null
