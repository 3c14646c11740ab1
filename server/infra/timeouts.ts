// The timeouts that detect a dead browser, database connection or server depend on each other. For example, a dead
// connection must be replaced before the server concludes that it has lost the database. One option therefore scales
// them all.

/** The permitted values of `TIMEOUT_SCALE`. */
export const TIMEOUT_SCALE_RANGE = { min: 0.1, max: 10 }

const requestedScale = Number(process.env['TIMEOUT_SCALE'] || 1)

/** Whether `TIMEOUT_SCALE` is unset or permitted. Otherwise the server does not start. */
export const isTimeoutScaleValid =
  requestedScale >= TIMEOUT_SCALE_RANGE.min && requestedScale <= TIMEOUT_SCALE_RANGE.max

/** Multiplies a default timeout or interval by `TIMEOUT_SCALE`, and rounds it to whole ms. */
export const scaleTimeout = (defaultMs: number): number =>
  isTimeoutScaleValid ? Math.round(defaultMs * requestedScale) : defaultMs
