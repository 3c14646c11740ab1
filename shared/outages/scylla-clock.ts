// Writes are ordered by their coordinators' clocks, so one from a clock that is behind loses to an older write.

import { defineOutage } from './outage.ts'

export const scyllaClock = defineOutage({
  id: 'scylla-clock',
  name: 'ScyllaDB',
  source: 'https://mehedees.dev/posts/debugging-silent-update-failures-in-scylla',
  missionId: 'quorum-store',
  nodes: 5,
  steps: [
    { do: 'fault', atMs: 10_000, type: 'clock-bump', params: { nodes: ['half'], byMs: -60_000 }, durationMs: 90_000 },
  ],
  stage: 'guided',
  before: { rules: 'last-clock-wins' },
  cured: {},
  point: {
    measure: facts => facts.filter(fact => fact.kind === 'complained' && fact.complaint.code === 'writeMissed').length,
    min: 1,
  },
  seed: 1,
  // No card offers to order writes by the clock.
  isForClass: false,
})
