import { classOf, done, until } from './classroom.ts'
import type { TestPage } from './classroom.ts'

/** Eight clusters of five: a class as large as they come, most of which needs nobody. */
export interface Forty {
  code: string
  secret: string
  host: TestPage
  /** By cluster and seat. */
  students: readonly (readonly TestPage[])[]
  /** Lets bots play for some, or gives them their nodes back. */
  bots(students: readonly TestPage[], on: boolean): Promise<void>
}

const CLUSTERS = 8
const SIZE = 5

/** A class of forty in a round of `election`, four times as fast as usual. `idle`: who plays by hand, by cluster. */
export async function fortyAt(url: string, idle: readonly (readonly number[])[] = []): Promise<Forty> {
  const { opened, host, students: all } = await classOf(url, CLUSTERS * SIZE)
  await done(host.command({ kind: 'set-up', scenario: 'election', level: 'L2', clusterSize: SIZE }))
  await done(host.command({ kind: 'brief' }))
  const seats = [...host.lobby.clusters].map(({ seats: own }) => [...own].map(({ student }) => student))
  const byId = new Map(await Promise.all(all.map(async page => [(await page.first('welcome')).student, page] as const)))
  const students = seats.map(own => own.flatMap(id => byId.get(id) ?? []))
  const bots = async (some: readonly TestPage[], on: boolean): Promise<void> => {
    for (const page of some)
      await done(host.command({ kind: 'bot', student: (await page.first('welcome')).student, on }))
  }
  await done(host.command({ kind: 'start', chaos: false }))
  await done(host.command({ kind: 'pause' }))
  await bots(
    students.flatMap((own, cluster) => own.filter((_, seat) => idle[cluster]?.includes(seat) !== true)),
    true,
  )
  await done(host.command({ kind: 'resume' }))
  await done(host.command({ kind: 'speed', speed: 4 }))
  await until('the round', () => host.lobby.phase === 'round')
  return { code: opened.code, secret: opened.secret, host, students, bots }
}
