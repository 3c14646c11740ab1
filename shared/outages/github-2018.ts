// A leader that commits without waiting for its followers is cut off, and its successor lacks what it committed.

import { defineOutage, violationsOf } from './outage.ts'

export const github2018 = defineOutage({
  id: 'github-2018',
  name: 'GitHub 2018',
  source: 'https://github.blog/2018-10-30-oct21-post-incident-analysis/',
  missionId: 'replicated-log',
  nodes: 5,
  steps: [
    {
      do: 'fault',
      atMs: 40_000,
      when: { kind: 'leader', forMs: 5_000 },
      type: 'partition',
      params: { side: ['leaders-minority'] },
      durationMs: 43_000,
    },
  ],
  stage: 'guided',
  before: { rules: 'commits-alone' },
  cured: {},
  point: violationsOf('leader-completeness'),
  seed: 1,
  isForClass: true,
})
