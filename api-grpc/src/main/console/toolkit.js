// The libraries, which the build lays into lib.
export { html, render } from './lib/lit-html/lit-html.js';
export { default as Plot } from './lib/uplot/uPlot.esm.js';
