import { describe, expect, onTestFinished, test } from 'vitest'
import { Deployment, isDeploymentMissing } from '../harness/deployment.ts'
import { findProblems, runDrill } from './drill.ts'

/** The outage of Redis outlasts two health checks. */
const SMALL = { classes: 3, studentsPerClass: 5, actionIntervalMs: 500, redisOutageMs: 6_000 }

describe.skipIf(isDeploymentMissing())('three servers behind Caddy', () => {
  test('lose no action and disturb no healthy class in any failure of the drill', async () => {
    const deployment = new Deployment()
    onTestFinished(() => deployment.remove())
    await deployment.start()
    expect((await runDrill(deployment, SMALL)).flatMap(findProblems)).toEqual([])
  })
})
