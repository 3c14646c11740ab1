import { expect, test } from 'vitest'
import { initialView } from '#client/pages/report/document.tsx'
import { ClusterCard, ProblemList, listProblems } from '#client/pages/projector/cluster-card.tsx'
import { ScoreMeters } from '#client/pages/play/round/scores.tsx'
import type { VisibleSeat } from '#shared/report/names.ts'
import { missions } from '#shared/missions/index.ts'
import type { ProjectorCluster } from '#shared/wire/messages.ts'

const place = { x: 300, y: 200, width: 600, height: 400 }
const seats = [{ node: 'A', connected: true, bot: false }]
const scoreWith = (hasFewSamples: boolean, safety: number | null = 100) => ({
  earned: 27,
  safety,
  onTimePercent: 90,
  p99Ms: 2_500,
  hasFewSamples,
})
/** Renders a cluster's card after the round, as JSON. */
const rendered = (overrides: Partial<ProjectorCluster>): string => {
  const cluster = {
    name: 'Heron',
    seats,
    recording: null,
    play: null,
    score: null,
    metrics: null,
    violations: [],
    ...overrides,
  }
  const props = { cluster, cell: place, mission: undefined }
  return JSON.stringify([ClusterCard({ ...props, showsScore: true, isOver: true }), ProblemList(props)])
}

test('says when no invariant was exercised, on the projector and on student pages', () => {
  expect(rendered({ score: scoreWith(false) })).toContain('No invariant violated.')
  expect(rendered({ score: scoreWith(false, null) })).toContain('No invariant exercised.')
  expect(rendered({ score: scoreWith(false, null) })).not.toContain('No invariant violated.')
  expect(JSON.stringify(ScoreMeters({ score: scoreWith(false, null), hasClients: true }))).toContain('not exercised')
})

test('shows the p99 with enough responses, and the slowest response otherwise', () => {
  expect(rendered({ score: scoreWith(false) })).toContain('99 of 100 answers came within 2.5 s')
  expect(rendered({ score: scoreWith(true) })).toContain('The slowest answer took 2.5 s')
  expect(rendered({ score: scoreWith(true) })).not.toContain('99 of 100')
  const meters = (hasFewSamples: boolean): string =>
    JSON.stringify(ScoreMeters({ score: scoreWith(hasFewSamples), hasClients: true }))
  expect(
    [meters(false), meters(true)].map(text => [text.includes('"99% within"'), text.includes('"Slowest"')]),
  ).toEqual([
    [true, false],
    [false, true],
  ])
})

test('says that no client was answered when all requests timed out', () => {
  expect(rendered({ play: { onTimePercent: null, recentOutcomes: ['ran-out'] } })).toContain(
    'No client has been answered.',
  )
})

test('lists each violated invariant and missed objective before repeated violations', () => {
  const violation = (invariant: string, atMs: number) => ({
    invariant,
    atMs,
    values: { node: 'B', term: 1, nodes: ['A', 'C'] },
  })
  const rendered = listProblems(
    {
      violations: [violation('one-vote', 90), violation('one-vote', 80), violation('election-safety', 70)],
      metrics: { leaderless: 85, 'split-votes': 9 },
    },
    missions['election']!,
  )
  expect(rendered.map(({ kind }) => kind)).toEqual(['is-violation', 'is-violation', 'is-missed', 'is-violation'])
  expect(rendered[2]?.text).toBe('Without a leader: 85%, at most 80%')
})

test("opens the report at the student's own seat only for the own-seat link", () => {
  const seats = ['A', 'B'].map(node => ({
    seat: { node },
    name: null,
    isOwn: node === 'B',
  })) as unknown as VisibleSeat[]
  expect(initialView('#own', seats)).toEqual({ node: 'B' })
  expect([initialView('', seats), initialView('#own', seats.slice(0, 1))]).toEqual(['cluster', 'cluster'])
})
