// Bots play a lesson's round, or its cluster of bots, in a dialog above the editor. The faults that the instructor
// injects into a round by hand can become the round's.

import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import { fitPlan } from '#shared/chaos/fit-plan.ts'
import { isManualFault } from '#shared/chaos/manual-faults.ts'
import { withManualFaults } from '#shared/chaos/plan-from-round.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { completeBotSetup, outageOf } from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { openRecordingInSteps } from '#shared/recording/open.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as botTexts } from '#text/bots'
import { texts } from '#text/lesson-plans'
import { Button, Dialog, SelectField } from '../../../../components/index.ts'
import { KeyScope, useKeyActions } from '../../../../keys/bindings.ts'
import { describeMisfit, editablePlanOf } from '../../../../model/faults/chosen-faults.ts'
import type { FaultsRound } from '../../../../model/faults/chosen-faults.ts'
import { runInSlices } from '../../../../model/run-in-slices.ts'
import { Comparison, RunCluster, RunControls, useBots } from '../../../bots/bot-cluster.tsx'
import type { RunProps } from '../../../bots/bot-cluster.tsx'
import { describeBelief } from '../../../bots/setup-fields.tsx'
import { NextEventButton, pauseAction } from '../../round/time-controls.tsx'
import { subscribeToClusters } from '../../state/session.ts'
import { missionName } from '../names.ts'
import './rehearsal.css'

const t = texts.rehearsal

interface RehearsalProps {
  round: FaultsRound
  faults: FaultChoice
  settings: Pick<BotSetup, 'stage' | 'chosen'>
  /** Receives the round's faults with those that were injected by hand. */
  onTake(plan: FaultPlan): void
  onClose(): void
}

/** Rehearses a round. An outage starts as it happened, so that one press cures it. */
export function Rehearsal(props: RehearsalProps) {
  const { round, faults, settings, onClose } = props
  const { mission, nodes, position } = round
  // The mission's plan differs from round to round, so the bots get the steps that this one will have.
  const played = faults === 'mission' ? { plan: editablePlanOf(faults, round) } : faults
  const setup = { ...settings, missionId: mission.id, faults: played, nodes, position }
  return (
    <RehearsalDialog
      title={t.title({ mission: missionName(mission.id) })}
      mission={mission}
      planned={{ ...setup, rules: outageOf(setup)?.before.rules }}
      renderBar={(run, close) => <RoundBar {...props} run={run} onClose={close} />}
      onClose={onClose}
    />
  )
}

/** Rehearses the step "A cluster of bots". */
export function BotsRehearsal(props: Pick<RehearsedBotsProps, 'mission' | 'planned' | 'onClose'>) {
  return (
    <RehearsalDialog
      {...props}
      title={botTexts.title}
      renderBar={(run, close) => <BotsBar run={run} onClose={close} />}
    />
  )
}

interface RehearsedBotsProps {
  mission: Mission
  /** The set-up of the first run. Changes in the dialog leave the lesson as it is. */
  planned: BotSetup
  renderBar(run: RunProps, close: () => void): ComponentChildren
  onClose(): void
}

function RehearsalDialog({ title, ...props }: RehearsedBotsProps & { title: string }) {
  return (
    <Dialog name="rehearsal" title={title} onClose={props.onClose}>
      {close => (
        <KeyScope.Provider value="rehearsal">
          <RehearsedBots {...props} onClose={close} />
        </KeyScope.Provider>
      )}
    </Dialog>
  )
}

function RehearsedBots({ mission, planned, renderBar, onClose }: RehearsedBotsProps) {
  const [setup, setSetup] = useState(planned)
  const { run, error } = useBots(setup)
  if (run === null) return <p role="status">{error ?? botTexts.starting}</p>
  const { misconceptions } = mission.protocol
  const { position } = completeBotSetup(mission, planned)
  // A belief that needs another start position would rehearse another round.
  const beliefs = Object.keys(misconceptions).filter(id => [undefined, position].includes(misconceptions[id]?.position))
  const believe = (rules: string | undefined): void =>
    setSetup({ ...setup, rules, position, believer: rules === planned.rules ? planned.believer : undefined })
  return (
    <div class="frame bots rehearsal">
      <div class="bots-fields">
        <SelectField
          label={botTexts.belief}
          labelClass="bots-belief"
          value={setup.rules ?? null}
          options={[null, ...beliefs]}
          nameOf={id => describeBelief(mission, id)}
          onChange={id => believe(id ?? undefined)}
        />
        <RunControls {...run} />
      </div>
      <Comparison {...run} setup={setup} onChange={next => setSetup({ ...next, stage: planned.stage })} />
      <RunCluster {...run} />
      {renderBar(run, onClose)}
    </div>
  )
}

function BottomBar({ run, hint, children }: { run: RunProps; hint: string; children: ComponentChildren }) {
  const pause = pauseAction(run)
  useKeyActions(run.lobby.phase === 'round' ? { next: pause.run } : {})
  return (
    <div class="frame-bottom">
      <p class="frame-prompt" role="status">
        {hint}
      </p>
      <div class="bots-pace">
        <NextEventButton {...run} />
        {run.lobby.phase === 'round' && <Button onClick={pause.run}>{pause.label}</Button>}
        {children}
      </div>
    </div>
  )
}

const BotsBar = ({ run, onClose }: { run: RunProps; onClose(): void }) => (
  <BottomBar run={run} hint={t.unchanged}>
    <Button onClick={onClose}>{t.back}</Button>
  </BottomBar>
)

/** Ends the run, and returns the round's faults with those by hand. They replace the mission's plan. */
async function takeManualFaults({ bots }: RunProps, { round, faults }: RehearsalProps): Promise<FaultPlan> {
  const { mission } = round
  const text = await bots.end()
  const opened = await runInSlices(openRecordingInSteps({ [mission.id]: mission }, text), new AbortController().signal)
  const { recording, facts } = opened.ok ? opened.replayed : fail('the bots made a recording that cannot be opened')
  return withManualFaults(
    editablePlanOf(faults === 'mission' ? 'none' : faults, round),
    mission,
    recording.header,
    facts,
  )
}

function RoundBar({ run, ...props }: RehearsalProps & { run: RunProps }) {
  const { round, faults, onTake, onClose } = props
  const [isTaking, setTaking] = useState(false)
  const [refusal, setRefusal] = useState<string | null>(null)
  subscribeToClusters(run.session)
  const count = run.cluster.observer.faults.filter(({ id }) => isManualFault(id)).length
  async function take(): Promise<void> {
    if (isTaking) return
    setTaking(true)
    const fitted = fitPlan(await takeManualFaults(run, props), round)
    setTaking(false)
    if (!fitted.ok) return setRefusal(describeMisfit(fitted.misfit))
    onClose()
    onTake(fitted.plan)
  }
  return (
    <BottomBar run={run} hint={refusal ?? t.hint({ ms: round.durationMs, replaces: faults === 'mission' })}>
      {count === 0 ? (
        <Button key="back" onClick={onClose}>
          {t.back}
        </Button>
      ) : (
        <Button kind="primary" onClick={() => void take()}>
          {t.take({ count })}
        </Button>
      )}
    </BottomBar>
  )
}
