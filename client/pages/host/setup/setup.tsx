import { useRef, useState } from 'preact/hooks'
import { missionNow } from '../../../localized/missions.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { expandChosenPlan } from '#shared/chaos/repeat-plan.ts'
import { ROUND_MINUTES_DEFAULT, maxRoundMinutes, simulatedMs } from '#shared/classroom/round-length.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { Button, FilePick, Segmented } from '../../../components/index.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import { texts as common } from '../../../texts/common.ts'
import { texts as directTexts } from '../../../texts/direct.ts'
import { texts } from '../../../texts/host.ts'
import { texts as sessionTexts } from '../../../texts/session.ts'
import { download, isMonkey, loaded, monkey, planRuns, readFile, setPlanRuns } from '../faults/plans.ts'
import { Choices } from './choices.tsx'
import { MissionField } from './mission-field.tsx'
import type { Session } from '../state/session.ts'
import { fitStepsToRound } from '#shared/chaos/mission-plan.ts'
import { findPosition } from '#shared/sim/model/shown/position.ts'
import { PositionField } from '../../../components/position/position-field.tsx'

const t = texts.setup
const levels: readonly Level[] = LEVELS

/** Longest expected delay between the server accepting a setup and the lobby state showing it. */
const lobbyShowsMs = 300
interface Wish {
  scenario: string
  level: Level
  clusterSize: number
  minutes: number
  sameLuck: boolean
  chosen: LobbyView['chosen']
  position: LobbyView['position']
}

/** Selectable round lengths, in real minutes. */
const roundMinutes: readonly number[] = [3, 5, 8, 10, 15, 20, 30, 45, 60]

/** Form for the next round: mission, help level, cluster size, length and source of faults. */
export function Setup({ session, lobby }: { session: Session; lobby: LobbyView }) {
  const mission = session.mission()
  const speed = mission?.speed(lobby.level) ?? 1
  const wished = useRef<Wish | null>(null)
  const setUp = (change: Partial<Wish>): void => {
    const wish: Wish = {
      scenario: lobby.missionId,
      level: lobby.level,
      clusterSize: lobby.clusterSize,
      minutes: lobby.minutes,
      sameLuck: lobby.sameLuck,
      chosen: lobby.chosen,
      position: lobby.position,
      ...wished.current,
      ...change,
    }
    const { scenario: missionId } = wish
    const next = missionNow(missionId)
    const { min = 3, max = 7 } = next?.nodes ?? {}
    const size = (wish.clusterSize =
      findPosition(next, wish.position)?.nodes ?? Math.max(min, Math.min(max, wish.clusterSize)))
    if (next !== null) wish.minutes = Math.min(wish.minutes, maxRoundMinutes(next, wish.level))
    // Parameters chosen for another mission or cluster size may be invalid here.
    if (missionId !== lobby.missionId || size !== lobby.clusterSize) wish.chosen = {}
    // The command carries all fields. Until the lobby reflects it, further changes build on this value and not on the
    // stale lobby.
    wished.current = wish
    void session.command({ kind: 'set-up', ...wish }).finally(() =>
      setTimeout(() => {
        if (wished.current === wish) wished.current = null
      }, lobbyShowsMs),
    )
    // A random plan names specific nodes, so regenerate it for a new size or mission.
    if (next !== null && whoOf(session) === 'monkey' && (size !== lobby.clusterSize || missionId !== lobby.missionId))
      void session.command({ kind: 'plan', plan: monkey(next, size) })
  }
  const only = findPosition(mission, lobby.position)?.nodes
  const minSize = only ?? mission?.nodes.min ?? 3
  const sizes = Array.from({ length: (only ?? mission?.nodes.max ?? 7) - minSize + 1 }, (_, index) => minSize + index)
  return (
    <div class="setup">
      <MissionField
        session={session}
        current={lobby.missionId}
        onChoose={(missionId, position) => {
          const next = missionNow(missionId)
          const { defaultLevel } = next ?? {}
          const { minutes } = findPosition(next, position) ?? {}
          setUp({
            scenario: missionId,
            position,
            ...(minutes === undefined ? {} : { minutes }),
            ...(defaultLevel === undefined ? {} : { level: defaultLevel }),
          })
        }}
      />
      {mission !== null && (
        <PositionField
          class="setup-position"
          mission={mission}
          value={lobby.position}
          labels={t.position}
          onChange={(id, position) => setUp({ position: id, minutes: position?.minutes ?? ROUND_MINUTES_DEFAULT })}
        />
      )}
      <div class="setup-field">
        <span>{t.help}</span>
        <Segmented
          label={t.helpLevel}
          value={lobby.level}
          onChange={level => setUp({ level })}
          options={levels.map(value => ({ value, label: common.levels[value] }))}
        />
        <small>
          {texts.levels[lobby.level]}
          {speed !== 1 && ` ${t.speed(speed, 60 / speed)}`}
        </small>
      </div>
      <div class="setup-pair">
        <div class="setup-field">
          <span class="setup-nodes">
            {t.nodes}
            <label class="setup-luck" title={t.sameLuckNote}>
              <input
                type="checkbox"
                checked={lobby.sameLuck}
                onChange={event => setUp({ sameLuck: event.currentTarget.checked })}
              />
              <span>{t.sameLuck}</span>
            </label>
          </span>
          <Segmented
            label={t.nodes}
            value={lobby.clusterSize}
            onChange={clusterSize => setUp({ clusterSize })}
            options={sizes.map(value => ({ value, label: String(value) }))}
          />
        </div>
        <label class="setup-field">
          <span>{directTexts.minutes.label}</span>
          <select
            class="setup-minutes"
            value={lobby.minutes}
            onChange={event => setUp({ minutes: Number(event.currentTarget.value) })}
          >
            {[...new Set([...roundMinutes, lobby.minutes])]
              .filter(minutes => mission === null || minutes <= maxRoundMinutes(mission, lobby.level))
              .map(minutes => (
                <option key={minutes} value={minutes}>
                  {directTexts.minutes.option(minutes)}
                </option>
              ))}
          </select>
        </label>
      </div>
      {mission !== null && (
        <Choices
          mission={mission}
          nodes={lobby.clusterSize}
          chosen={lobby.chosen}
          onChoose={chosen => setUp({ chosen })}
        />
      )}
      <Breaker session={session} lobby={lobby} />
    </div>
  )
}

type Who = 'mission' | 'none' | 'monkey' | 'file'

function whoOf(session: Session): Who {
  const plan = session.plan.value
  if (!planRuns.value) return 'none'
  return plan === null ? 'mission' : isMonkey(plan) ? 'monkey' : 'file'
}

/**
 * Selects the source of faults in the next rounds: the mission's plan, manual injection only, a random plan, or a file.
 */
function Breaker({ session, lobby }: { session: Session; lobby: LobbyView }) {
  const [error, setError] = useState<string | null>(null)
  const mission = session.mission()
  const use = async (plan: FaultPlan | null): Promise<void> => {
    if (await session.command({ kind: 'plan', plan })) setPlanRuns(true)
  }
  const choose = (who: Who): void => {
    setError(null)
    if (who === 'none') setPlanRuns(false)
    else if (who === 'mission') void use(null)
    else if (who === 'monkey' && mission !== null) void use(monkey(mission, lobby.clusterSize))
  }
  const load = async (file: File): Promise<void> => {
    const read = await readFile(file, {
      ...(mission === null ? {} : { mission }),
      nodes: lobby.clusterSize,
      position: lobby.position ?? null,
    })
    setError(read.error)
    if (read.plan !== null) await use(read.plan)
  }
  const who = whoOf(session)
  const carried = loaded.value
  return (
    <div class="setup-field setup-breaker">
      <span>{t.breaker}</span>
      <Segmented
        label={t.breaker}
        value={who}
        onChange={choose}
        options={[
          { value: 'mission', label: t.who.mission },
          { value: 'none', label: t.who.none },
          { value: 'monkey', label: t.who.monkey },
          ...(who === 'file' ? [{ value: 'file' as const, label: t.who.file }] : []),
        ]}
      />
      <div class="setup-file">
        <FilePick
          label={texts.plans.fromFile}
          kind="button button-quiet"
          icon="open"
          accept=".json,application/json"
          onFile={file => {
            void load(file)
          }}
        />
        {who === 'monkey' && (
          <Button kind="quiet" icon="again" onClick={() => choose('monkey')}>
            {t.another}
          </Button>
        )}
        {(who === 'monkey' || who === 'file') && session.plan.value !== null && (
          <Button
            kind="quiet"
            icon="save"
            label={texts.plans.saveThis}
            onClick={() => {
              if (session.plan.value !== null) download(session.plan.value)
            }}
          >
            {t.save}
          </Button>
        )}
      </div>
      {carried !== null && (
        <div class="setup-file">
          {carried.plan === null ? (
            <p class="setup-error" role="alert">
              {carried.error}
            </p>
          ) : (
            <Button
              icon="open"
              label={`${t.useLink(carried.plan.title)}. ${texts.plans.use}`}
              onClick={() => {
                if (carried.plan !== null)
                  void use(carried.plan).then(() => {
                    loaded.value = null
                  })
              }}
            >
              {t.useLink(carried.plan.title)}
            </Button>
          )}
        </div>
      )}
      {error !== null && (
        <p class="setup-error" role="alert">
          {error}
        </p>
      )}
      <small>{describeFaultPlan(session, lobby)}</small>
    </div>
  )
}

/** Returns a sentence about the faults that the next round will inject automatically. */
export function describeFaultPlan(session: Session, lobby: LobbyView): string {
  const plan = session.plan.value
  const mission = session.mission()
  const durationMs = mission === null ? 0 : simulatedMs(mission, lobby.level, lobby.minutes)
  const steps =
    mission === null
      ? []
      : plan === null
        ? fitStepsToRound(mission, durationMs, lobby.position)
        : expandChosenPlan(plan, mission, lobby.clusterSize, durationMs)
  const count = steps.filter(step => step.do === 'fault' && step.atMs < durationMs).length
  const faults = t.faults(count)
  // The fault plan of a session plan has an id as its title.
  const title = Object.entries(sessionTexts.faults).find(([id]) => id === plan?.title)?.[1] ?? plan?.title ?? ''
  switch (whoOf(session)) {
    case 'none':
      return t.ofNobody
    case 'mission':
      return t.ofMission(faults)
    case 'monkey':
      return t.ofMonkey(faults, title)
    case 'file':
      return t.ofFile(faults, title)
  }
}
