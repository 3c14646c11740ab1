import { describe, expect, test } from 'vitest'
import { isDeploymentMissing, startDeployment } from '../harness/deployment.ts'
import { findProblems, runDrill } from './drill.ts'
import { HALVED_TIMEOUTS } from '../harness/server-process.ts'

/** The outage of Redis outlasts two health checks. */
const SMALL = { classes: 3, studentsPerClass: 5, actionIntervalMs: 500, redisOutageMs: 3_000, settleMs: 1_500 }

describe.skipIf(isDeploymentMissing())('three servers behind Caddy', () => {
  test('lose no action and disturb no healthy class in any failure of the drill', async () => {
    const deployment = await startDeployment({ settings: HALVED_TIMEOUTS })
    expect((await runDrill(deployment, SMALL)).flatMap(findProblems)).toEqual([])
  })
})
