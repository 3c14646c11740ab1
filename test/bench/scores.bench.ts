// Checks the rule for scores in every mission and role. Scripted students press the real cards: in homework, alone with
// a running clock, and as a class of five. The properties are those of docs/decisions/24-one-score.md.

import { gradedResultOf } from '#shared/lesson/homework/play.ts'
import { scoreOf } from '#shared/lesson/homework/result.ts'
import { HOMEWORK_STAGE } from '#shared/lesson/homework/round.ts'
import { DEFAULT_THRESHOLDS, gradeLevelOf } from '#shared/lesson/term/homework-levels.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { StudentScore } from '#shared/sim/model/results.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import { scoreDecisionCards } from '../shared/missions/card-students.ts'
import {
  alwaysErring,
  alwaysRefusing,
  BLIND_STUDENTS,
  erringOnce,
  erringOneInTen,
  gradeHomework,
  homeworkRolesOf,
} from '../shared/missions/scored-students.ts'
import type { Behaviour } from '../shared/missions/scored-students.ts'
import { lessonStageOf, parsePlayCommand, percentOf, report } from './command.ts'

const { command, missions, seeds } = parsePlayCommand('scores', 10)

interface Student {
  name: string
  behaviour(mission: Mission, seed: number): Behaviour
  /** Set if a round without a wrong answer never offered this student's mistake, and is left out. */
  needsMistake?: true
  /** Set if one behaviour cannot play several seats. */
  isAlone?: true
}

const faultless = [3, 20].map((paceS): Student => ({
  name: `Faultless, ${paceS} s`,
  behaviour: () => ({ paceMs: 1_000 * paceS }),
}))
const erring = (severity: 'wasteful' | 'unsafe'): Student => ({
  name: `One ${severity} answer`,
  behaviour: (_mission, seed) => ({ strategy: erringOnce(severity, seed % 4) }),
  needsMistake: true,
  isAlone: true,
})
const [wasteful, unsafe] = [erring('wasteful'), erring('unsafe')]
const blind = Object.entries(BLIND_STUDENTS).map(([name, behaviour]): Student => ({ name, behaviour: () => behaviour }))
const STUDENTS: Student[] = [
  ...faultless,
  {
    name: 'Textbook ABD',
    behaviour: () => ({ strategy: alwaysErring(({ code }) => code === 'needlessWriteBack') }),
    needsMistake: true,
  },
  wasteful,
  unsafe,
  {
    name: 'Central misconception',
    behaviour: ({ scoring }) => ({ strategy: alwaysErring(({ code }) => scoring.centralMistakes.includes(code)) }),
    needsMistake: true,
  },
  { name: 'Always refuse, fail or redirect', behaviour: () => ({ strategy: alwaysRefusing }), needsMistake: true },
  ...blind,
  { name: 'One answer in ten wrong', behaviour: () => ({ strategy: erringOneInTen }) },
]

function playRunningClock(mission: Mission, seed: number, behaviour: Behaviour) {
  const options = { seed, paceMs: 3_000, ...behaviour, stage: HOMEWORK_STAGE, isSolo: true } as const
  const result = gradedResultOf(mission, scoreDecisionCards(mission, options))
  return { ...result, grade: gradeLevelOf(scoreOf(result), DEFAULT_THRESHOLDS) ?? 'not-yet' }
}

function playClass(mission: Mission, seed: number, behaviour: Behaviour): StudentScore[] {
  const watcher = scoreDecisionCards(mission, { seed, stage: lessonStageOf(seed), paceMs: 3_000, ...behaviour })
  const scores = watcher.quality.result().flatMap(({ seat }) => watcher.studentScore(seat) ?? [])
  // A seat may get no card that can be answered wrongly.
  return scores.filter(({ shortfall }) => shortfall !== 'no-answers' && shortfall !== 'no-decisions')
}

function measure(student: Student) {
  const isMet = ({ moves }: Pick<StudentScore, 'moves'>): boolean => !student.needsMistake || moves.wrong > 0
  const rounds = missions.flatMap(mission => seeds.map(seed => ({ mission, seed })))
  const homework = rounds.flatMap(({ mission, seed }) =>
    homeworkRolesOf(mission).map(role => {
      const { percent, stars, moves, grade } = gradeHomework(mission, role, seed, student.behaviour(mission, seed))
      return { round: [mission.id, role, seed].filter(Boolean).join(' '), percent, stars, moves, grade }
    }),
  )
  const alone = rounds.map(({ mission, seed }) => playRunningClock(mission, seed, student.behaviour(mission, seed)))
  const inClass = rounds
    .filter(({ seed }) => !student.isAlone && seed % 3 === 0)
    .flatMap(({ mission, seed }) => playClass(mission, seed, student.behaviour(mission, seed)))
  return { homework: homework.filter(isMet), alone: alone.filter(isMet), inClass: inClass.filter(isMet) }
}

const results = new Map(STUDENTS.map(student => [student, measure(student)]))
const homeworkOf = (...students: Student[]) => students.flatMap(student => results.get(student)!.homework)
const inClassOf = (...students: Student[]) => students.flatMap(student => results.get(student)!.inClass)
const countEach = <T>(values: readonly T[], all: readonly unknown[]): string =>
  values.map(value => all.filter(other => other === value).length).join('/')

const wastefulScores = new Map(homeworkOf(wasteful).map(({ round, percent }) => [round, percent]))
const failures = {
  'faultless homework below 100': homeworkOf(...faultless).filter(({ percent }) => percent < 100),
  'faultless homework with fewer than ten answers': homeworkOf(...faultless).filter(({ moves }) => moves.right < 10),
  'one unsafe answer with two stars, or no worse than a wasteful one': homeworkOf(unsafe).filter(
    ({ round, percent, stars }) => stars > 1 || percent >= (wastefulScores.get(round) ?? 100),
  ),
  'one wasteful answer below Target': homeworkOf(wasteful).filter(
    ({ grade }) => grade !== 'target' && grade !== 'excellent',
  ),
}

report(command, {
  data: { failures },
  table: [
    ['student', 'homework', 'alone, running clock', 'stars in a class'],
    ...[...results].map(([{ name }, { homework, alone, inClass }]) => [
      name,
      ...[homework, alone].map(rounds =>
        countEach(
          GRADE_LEVELS,
          rounds.map(({ grade }) => grade),
        ),
      ),
      countEach(
        [0, 1, 2, 3],
        inClass.map(({ stars }) => stars),
      ),
    ]),
  ],
  notes: [
    `${seeds.length} seeds. Cells count rounds: Not met / Minimum / Target / Excellent, and students with 0 to 3 stars.`,
    'Homework is played in every role. Classes play every third seed. Rounds that never offered a mistake are left out.',
    ...Object.entries(failures).flatMap(([name, rounds]) => rounds.map(({ round }) => `${name}: ${round}`)),
  ],
  metrics: [
    ...Object.entries(failures).map(([name, { length }]) => ({ name, value: length, goal: 0 })),
    {
      name: 'blind homework that passes, %',
      value: percentOf(homeworkOf(...blind), ({ grade }) => grade !== 'not-yet'),
      goal: 2,
    },
    {
      name: 'faultless students in a class with three stars, %',
      value: percentOf(inClassOf(...faultless), ({ stars }) => stars === 3),
      better: 'higher',
      goal: 95,
    },
    {
      name: 'blind students in a class with at most one star, %',
      value: percentOf(inClassOf(...blind), ({ stars }) => stars <= 1),
      better: 'higher',
      goal: 90,
    },
  ],
})
