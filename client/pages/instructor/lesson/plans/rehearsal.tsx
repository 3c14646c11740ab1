// Bots play a lesson's round in a dialog above the editor. The faults that the instructor injects there by hand can
// become the round's.

import { useState } from 'preact/hooks'
import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import { fitPlan } from '#shared/chaos/fit-plan.ts'
import { isManualFault } from '#shared/chaos/manual-faults.ts'
import { withManualFaults } from '#shared/chaos/plan-from-round.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { openRecordingInSteps } from '#shared/recording/open.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { texts as botTexts } from '#text/bots'
import { texts } from '#text/lesson-plans'
import { Button, Dialog, SelectField } from '../../../../components/index.ts'
import { KeyScope, useKeyActions } from '../../../../keys/bindings.ts'
import { describeMisfit, editablePlanOf } from '../../../../model/faults/chosen-faults.ts'
import type { FaultsRound } from '../../../../model/faults/chosen-faults.ts'
import { runInSlices } from '../../../../model/run-in-slices.ts'
import { RunCluster, RunControls, useBots } from '../../../bots/bot-cluster.tsx'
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

export function Rehearsal(props: RehearsalProps) {
  return (
    <Dialog name="rehearsal" title={t.title({ mission: missionName(props.round.mission.id) })} onClose={props.onClose}>
      {close => (
        <KeyScope.Provider value="rehearsal">
          <RehearsedRound {...props} onClose={close} />
        </KeyScope.Provider>
      )}
    </Dialog>
  )
}

function RehearsedRound(props: RehearsalProps) {
  const { round, faults, settings } = props
  const { mission, nodes, position } = round
  const [rules, setRules] = useState<string | null>(null)
  // The mission's plan differs from round to round, so the bots get the steps that this one will have.
  const played = faults === 'mission' ? { plan: editablePlanOf(faults, round) } : faults
  const setup = { ...settings, missionId: mission.id, rules: rules ?? undefined, faults: played, nodes, position }
  const { run, error } = useBots(setup)
  if (run === null) return <p role="status">{error ?? botTexts.starting}</p>
  const { misconceptions } = mission.protocol
  // A belief that needs another start position would rehearse another round.
  const beliefs = Object.keys(misconceptions).filter(id => [undefined, position].includes(misconceptions[id]?.position))
  return (
    <div class="frame bots rehearsal">
      <div class="bots-fields">
        <SelectField
          label={botTexts.belief}
          labelClass="bots-belief"
          value={rules}
          options={[null, ...beliefs]}
          nameOf={id => describeBelief(mission, id)}
          onChange={setRules}
        />
        <RunControls {...run} />
      </div>
      <RunCluster {...run} />
      <BottomBar {...props} run={run} />
    </div>
  )
}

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

function BottomBar({ run, ...props }: RehearsalProps & { run: RunProps }) {
  const { round, faults, onTake, onClose } = props
  const [isTaking, setTaking] = useState(false)
  const [refusal, setRefusal] = useState<string | null>(null)
  subscribeToClusters(run.session)
  const count = run.cluster.observer.faults.filter(({ id }) => isManualFault(id)).length
  const pause = pauseAction(run)
  useKeyActions(run.lobby.phase === 'round' ? { next: pause.run } : {})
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
    <div class="frame-bottom">
      <p class="frame-prompt" role="status">
        {refusal ?? t.hint({ ms: round.durationMs, replaces: faults === 'mission' })}
      </p>
      <div class="bots-pace">
        <NextEventButton {...run} />
        {run.lobby.phase === 'round' && <Button onClick={pause.run}>{pause.label}</Button>}
        {count === 0 ? (
          <Button key="back" onClick={onClose}>
            {t.back}
          </Button>
        ) : (
          <Button kind="primary" onClick={() => void take()}>
            {t.take({ count })}
          </Button>
        )}
      </div>
    </div>
  )
}
