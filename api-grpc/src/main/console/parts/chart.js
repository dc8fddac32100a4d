// Line charts over time.
/** @import { TimeBucket } from 'carillon' */
import { Plot } from '../toolkit.js';

const HEIGHT = 190;
const TICK = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 6 });

/** All have enough contrast on both a light and a dark page; dashes tell them apart without colour. */
export const STROKES = [
  { stroke: '#2f81d6' },
  { stroke: '#c47b0a', dash: [7, 4] },
  { stroke: '#e0493e', dash: [2, 3] },
];
export const AXIS = { stroke: '#7a828e', grid: { stroke: '#7a828e33', width: 1 }, ticks: { show: false } };

/**
 * @param {InstanceType<typeof Plot>} plot
 * @param {HTMLElement} element
 * @param {AbortSignal} closed
 */
export function mount(plot, element, closed) {
  element.className = 'chart';
  element.setAttribute('role', 'img');
  element.setAttribute('aria-label', 'no data yet');
  const sizes = new ResizeObserver(() =>
    requestAnimationFrame(() => plot.setSize({ width: element.clientWidth, height: plot.height })),
  );
  sizes.observe(element);
  closed.addEventListener('abort', () => {
    sizes.disconnect();
    plot.destroy();
  });
}

/** The chart cannot divide a range that is close to infinite. */
const plottable = (value = 0) => Math.max(-1e30, Math.min(1e30, value));
/** @type {(plot: unknown, value: number | null) => string | number} */
const legend = (_, value) => value ?? '–';

/** The mean of each time bucket, in a band from its minimum to its maximum. */
export class ValueChart {
  element = document.createElement('div');
  #plot;
  /** @type {unknown} */
  #shown;

  /** @param {AbortSignal} closed */
  constructor(closed) {
    this.#plot = new Plot(
      {
        width: 280,
        height: HEIGHT,
        cursor: { y: false },
        scales: { x: { range: (_, first, last) => (last - first < 2 ? [first - 1, last + 1] : [first, last]) } },
        axes: [
          { ...AXIS, space: 90 },
          { ...AXIS, size: 70, values: (_, ticks) => ticks.map((each) => TICK.format(each)) },
        ],
        series: [
          { label: 'time', value: '{YYYY}-{MM}-{DD} {HH}:{mm}:{ss}' },
          { label: 'maximum', value: legend, ...STROKES[2] },
          { label: 'minimum', value: legend, ...STROKES[1] },
          { label: 'mean', width: 2, value: legend, ...STROKES[0] },
        ],
        bands: [{ series: [1, 2], fill: '#2f81d633' }],
      },
      [[], [], [], []],
      this.element,
    );
    mount(this.#plot, this.element, closed);
  }

  /**
   * @param {string} label
   * @param {TimeBucket[]} buckets
   */
  set(label, buckets) {
    if (buckets === this.#shown) return; // keeps the zoom
    this.#shown = buckets;
    const highs = buckets.map((each) => plottable(each.max));
    const lows = buckets.map((each) => plottable(each.min));
    const means = buckets.map((each) => plottable(each.mean));
    this.#plot.setData([buckets.map((each) => Date.parse(each.time ?? '') / 1000), highs, lows, means]);
    this.element.ariaLabel = `${label}: last ${buckets.at(-1)?.last}, from ${Math.min(...lows)} to ${Math.max(...highs)}`;
  }
}
