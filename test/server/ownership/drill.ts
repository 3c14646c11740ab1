// The failover drill: classes play on a whole deployment while one failure after another strikes it.
// `npm run bench -- failover` runs it at full size, and the integration tier runs a small form.

import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../harness/classroom.ts'
import type { DeployedServer, Deployment } from '../harness/deployment.ts'
import type { Relay } from '../harness/relay.ts'
import { DrillClass } from './drill-class.ts'

/** Logs every claim, and every record that a server appends while another one holds the latest claim. */
const AUDIT = `
  CREATE TABLE claims (n SERIAL, class_id TEXT, server TEXT);
  CREATE TABLE second_writers (class_id TEXT, server TEXT);
  CREATE FUNCTION log_claim() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO claims (class_id, server) VALUES (NEW.class_id, current_setting('deployment.server'));
    RETURN NULL;
  END $$;
  CREATE FUNCTION check_writer() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO second_writers SELECT NEW.class_id, current_setting('deployment.server')
      WHERE current_setting('deployment.server')
        <> (SELECT server FROM claims WHERE class_id = NEW.class_id ORDER BY n DESC LIMIT 1);
    RETURN NULL;
  END $$;
  CREATE TRIGGER log_claim AFTER INSERT OR UPDATE OF owner_epoch ON classes FOR EACH ROW EXECUTE FUNCTION log_claim();
  CREATE TRIGGER check_writer AFTER INSERT ON records FOR EACH ROW EXECUTE FUNCTION check_writer();`

export interface DrillSize {
  readonly classes: number
  readonly studentsPerClass: number
  /** The mean time between two actions of a student. */
  readonly actionIntervalMs: number
  readonly redisOutageMs: number
  /** Time after a failure in which its late effects, such as a needless takeover, would show. Default: 3 s. */
  readonly settleMs?: number
}

export interface FailureResult {
  readonly failure: FailureName
  /** The longest time from a failure until all pages were back in running rounds. 0 if none was interrupted. */
  backMs: number
  /** Disconnects of pages whose own server was healthy. */
  bystanders: number
  /** Claims of classes whose own server was healthy. */
  needlessMoves: number
  /** The names of servers that exited without being told to. */
  readonly crashed: string[]
  /** The number of records that were appended by a server that had lost the class. */
  secondWrites: number
  /** The number of classes on each server afterwards. */
  placement: number[]
  /** These three count the actions that were acknowledged from this failure until the next. */
  acknowledged: number
  lost: number
  duplicated: number
}

/** The steps from which a failure is composed. */
interface Steps {
  readonly deployment: Deployment
  readonly size: DrillSize
  /** The server with the most classes. */
  readonly busiest: DeployedServer
  /** Runs `fail`, which stops the given servers from serving, and waits until their classes are back. */
  interrupt(servers: readonly DeployedServer[], fail: () => unknown): Promise<void>
}

async function partition({ busiest, interrupt, deployment }: Steps, relay: Relay): Promise<void> {
  await interrupt([busiest], () => relay.partition())
  relay.heal()
  await deployment.untilReady()
}

const FAILURES = {
  async 'kill -9'({ deployment, busiest, interrupt }) {
    await interrupt([busiest], () => busiest.process.child.kill('SIGKILL'))
    await deployment.restart(busiest)
  },
  async 'SIGSTOP and SIGCONT'({ deployment, busiest, interrupt }) {
    await interrupt([busiest], () => busiest.process.child.kill('SIGSTOP'))
    busiest.process.child.kill('SIGCONT')
    await deployment.untilReady()
  },
  async 'rolling restart'({ deployment, interrupt }) {
    for (const server of deployment.servers) {
      await interrupt([server], () => server.process.child.kill('SIGTERM'))
      if ((await server.process.exited) !== 0) throw new Error(`${server.name}: ${server.process.err()}`)
      await deployment.restart(server)
    }
  },
  async 'Redis restarted empty'({ deployment }) {
    await deployment.killRedis()
    await deployment.startRedis()
  },
  async 'Redis down'({ deployment, size }) {
    await deployment.killRedis()
    await sleep(size.redisOutageMs)
    await deployment.startRedis()
  },
  async 'PostgreSQL restarted'({ deployment: { database, servers }, interrupt }) {
    await interrupt(servers, () => database.stop().then(() => database.start()))
  },
  'one server cut off from Redis': steps => partition(steps, steps.busiest.toRedis),
  'one server cut off from PostgreSQL': steps => partition(steps, steps.busiest.toDatabase),
} satisfies Record<string, (steps: Steps) => Promise<void>>

export type FailureName = keyof typeof FAILURES
const FAILURE_NAMES = Object.keys(FAILURES) as FailureName[]

/** Looks up every class once a second, as projector views and late students do. Returns a function that stops it. */
function startLookups(url: string, classes: readonly DrillClass[]): () => void {
  const timer = setInterval(() => {
    for (const { opened } of classes)
      fetch(`${url}/api/classes/${opened.code}`, { signal: AbortSignal.timeout(10_000) })
        .then(response => response.arrayBuffer())
        .catch(() => {})
  }, 1_000)
  return () => clearInterval(timer)
}

/** Returns the servers that have claimed each class, in order. */
async function readClaims({ database }: Deployment, classes: readonly DrillClass[]): Promise<string[][]> {
  const rows = await database.query<{ class_id: string; server: string }>('SELECT * FROM claims ORDER BY n')
  return classes.map(({ opened }) => rows.filter(row => row.class_id === opened.code).map(({ server }) => server))
}

async function runFailure(
  deployment: Deployment,
  size: DrillSize,
  classes: readonly DrillClass[],
  failure: FailureName,
): Promise<FailureResult> {
  const countClasses = (claims: string[][]): number[] =>
    deployment.servers.map(({ name }) => claims.filter(servers => servers.at(-1) === name).length)
  const counts = {
    backMs: 0,
    bystanders: 0,
    needlessMoves: 0,
    secondWrites: 0,
    acknowledged: 0,
    lost: 0,
    duplicated: 0,
  }
  const result: FailureResult = { failure, crashed: [], placement: [], ...counts }
  let claims = await readClaims(deployment, classes)
  let disconnects = classes.map(drillClass => drillClass.disconnects)

  /** Counts what has happened since the last call to the classes that were on none of the `failed` servers. */
  async function countSideEffects(failed: readonly DeployedServer[]): Promise<void> {
    const claimsNow = await readClaims(deployment, classes)
    for (const [index, drillClass] of classes.entries()) {
      if (failed.some(({ name }) => name === claims[index]!.at(-1))) continue
      result.bystanders += drillClass.disconnects - disconnects[index]!
      result.needlessMoves += claimsNow[index]!.length - claims[index]!.length
    }
    claims = claimsNow
    disconnects = classes.map(drillClass => drillClass.disconnects)
  }

  async function interrupt(failed: readonly DeployedServer[], fail: () => unknown): Promise<void> {
    await countSideEffects([])
    const startMs = performance.now()
    await fail()
    // A server that fails alone must lose its classes. Until then, it may still be serving them.
    const hasMoved = async (): Promise<boolean> =>
      failed.length > 1 || (await readClaims(deployment, classes)).every(servers => servers.at(-1) !== failed[0]!.name)
    while (!(await hasMoved())) {
      if (performance.now() > startMs + 60_000) throw new Error(`${failure}: no server took the classes over`)
      await sleep(100)
    }
    const movedMs = performance.now()
    const affected = classes.filter((_, index) => failed.some(({ name }) => name === claims[index]!.at(-1)))
    await until(`all pages after ${failure}`, () => affected.every(drillClass => drillClass.isBack(movedMs)))
    result.backMs = Math.max(result.backMs, performance.now() - startMs)
    await countSideEffects(failed)
  }

  const before = countClasses(claims)
  const busiest = deployment.servers[before.indexOf(Math.max(...before))]!
  await FAILURES[failure]({ deployment, size, busiest, interrupt })
  await sleep(size.settleMs ?? 3_000)
  const settledMs = performance.now()
  await until(`every round to run after ${failure}`, () => classes.every(drillClass => drillClass.isBack(settledMs)))
  await countSideEffects([])
  result.placement = countClasses(claims)
  result.secondWrites = (await deployment.database.query('DELETE FROM second_writers RETURNING 1')).length
  for (const { name, process } of deployment.servers)
    if (process.child.exitCode !== null || process.child.signalCode !== null) result.crashed.push(name)
  return result
}

/**
 * Runs the failures in order, on a deployment that has no classes yet. Throws if a class is not back within a minute,
 * which includes a round that waits for Resume.
 */
export async function runDrill(
  deployment: Deployment,
  size: DrillSize,
  failures: readonly FailureName[] = FAILURE_NAMES,
): Promise<FailureResult[]> {
  await deployment.database.query(AUDIT)
  const classes: DrillClass[] = []
  const stopLookups = startLookups(deployment.url, classes)
  try {
    for (let n = 0; n < size.classes; n++)
      classes.push(await DrillClass.start(deployment.url, size.studentsPerClass, size.actionIntervalMs))
    const periods: { result: FailureResult; startMs: number }[] = []
    for (const failure of failures)
      periods.push({ startMs: performance.now(), result: await runFailure(deployment, size, classes, failure) })
    for (const drillClass of classes) {
      const recorded = await drillClass.finish()
      for (const { value, atMs } of drillClass.acknowledgements) {
        const { result } = periods.findLast(({ startMs }) => startMs <= atMs) ?? periods[0]!
        result.acknowledged++
        if (!recorded.has(value)) result.lost++
        else if (recorded.get(value) !== 1) result.duplicated++
      }
    }
    return periods.map(({ result }) => result)
  } finally {
    stopLookups()
    for (const drillClass of classes) drillClass.close()
  }
}

/** Returns what is wrong with the result of a failure, apart from its duration. */
export function findProblems(result: FailureResult): string[] {
  const { failure, placement, crashed, acknowledged } = result
  const classCount = placement.reduce((sum, count) => sum + count, 0)
  const isUneven = failure === 'rolling restart' && 3 * Math.max(...placement) > 2 * classCount
  return [
    ...(['lost', 'duplicated', 'secondWrites', 'bystanders', 'needlessMoves'] as const)
      .filter(name => result[name] > 0)
      .map(name => `${name} is ${result[name]}`),
    ...crashed.map(name => `server ${name} crashed`),
    ...(acknowledged === 0 ? ['no action was acknowledged'] : []),
    ...(isUneven ? [`the classes are placed ${placement.join('/')}`] : []),
  ].map(problem => `${failure}: ${problem}`)
}
