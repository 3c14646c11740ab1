import { StrictCommand } from '#server/cli/options.ts'
import { declareSim, toSimRequest } from '#server/cli/sim-options.ts'
import type { SimRequest } from '#server/cli/sim-request.ts'

/** Parses the arguments of `sim` without running it. Throws `UsageError`. */
export const parseSimRequest = (args: readonly string[]): SimRequest =>
  toSimRequest(
    declareSim(new StrictCommand('sim'))
      .action(() => {})
      .parse(args, { from: 'user' })
      .opts(),
  )
