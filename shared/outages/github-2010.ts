// A node whose messages come late is taken for dead, and loses its jobs.

import { defineOutage } from './outage.ts'

export const github2010 = defineOutage({
  id: 'github-2010',
  name: 'GitHub 2010',
  source: 'https://github.blog/news-insights/a-note-on-the-recent-outages',
  missionId: 'heartbeat',
  nodes: 5,
  steps: [
    {
      do: 'fault',
      atMs: 20_000,
      type: 'latency',
      params: {
        from: ['any'],
        to: ['all'],
        extraMs: 22_000,
        spreadMs: 0,
        share: 100,
        shape: 'constant',
        correlation: 0,
      },
      durationMs: 40_000,
    },
  ],
  before: {},
  cured: {},
  seed: 1,
  isForClass: true,
})
