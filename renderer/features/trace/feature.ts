import { type FeatureFactory, withProps } from '../../app/feature.ts';
import TraceNodeDetails from './TraceNodeDetails.svelte';
import TraceScreen from './TraceScreen.svelte';

/** Registers the transaction trace, which opens over any area. */
export const createTraceFeature: FeatureFactory = (labWindow) => ({
  screenOverride: () => (labWindow.trace.isOpen ? { component: TraceScreen } : undefined),
  onSourceChanged: () => labWindow.trace.close(),
  onMoved() {
    const { source, trace } = labWindow;
    if (trace.query !== null && source.isLive) void trace.open(trace.query);
  },
  inspector: { traceNode: ({ node }) => withProps(TraceNodeDetails, { id: node }) },
  shortcuts: [
    { description: 'traceView.keys', keys: { X: () => labWindow.openTrace() } },
    {
      description: 'ui.close',
      keys: { Esc: () => labWindow.closeTrace() },
      labels: [],
      when: () => labWindow.trace.isOpen,
    },
  ],
});
