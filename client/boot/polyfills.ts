/** What Chrome 109 lacks of ES2023, in which our sources are written. Every page and every worker begins with it. */
import 'core-js/modules/es.array.to-reversed.js'
import 'core-js/modules/es.array.to-sorted.js'
import 'core-js/modules/es.array.to-spliced.js'
import 'core-js/modules/es.array.with.js'
